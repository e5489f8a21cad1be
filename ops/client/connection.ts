// What a command knows of the cluster that it works on, whether that is a real one or a test cluster.

import { Failure } from '../cli/failure.ts';
import type { StatefulSet } from './kubernetes/stateful-set.ts';
import type { Reach, Target } from './targets.ts';

export type ConnectOptions = {
  /** Name of a test cluster. */
  readonly cluster?: string | undefined;
  /** Host, host:port or URL, separated by commas or spaces, of any cluster. */
  readonly nodes?: string | undefined;
  readonly json?: boolean;
  /** The command changes nothing, and tells the clusters apart itself. */
  readonly seesOtherClusters?: boolean;
};

export type ServingNode = {
  readonly id: string;
  readonly url: string;
  /** Of the process, if it runs on this machine. */
  readonly pid?: number;
};

export type ServingNodes = readonly [ServingNode, ...ServingNode[]];

export type KnownHost = { readonly id: string; readonly address: string; readonly url: string };

export type TestCluster = {
  readonly isolation: 'machine' | 'namespace' | 'loopback';
  readonly hosts: readonly KnownHost[];
  readonly hasKeys: boolean;
  /** Base URLs; undefined if nothing watches the cluster. */
  readonly monitoring:
    | Readonly<Record<'prometheus' | 'alertmanager' | 'receiver', string>>
    | undefined;
  /** Exists as long as the cluster does. */
  readonly controlSocket: string;
  /** Runs a program on a node's host or beside this command, and returns its exit code. */
  readonly run: (args: readonly string[], node: string | undefined) => Promise<number>;
};

export type Connection = {
  /** The nodes to query, up or down. */
  readonly locate: () => Promise<readonly Target[]>;
  /** Like `locate`, but throws if all of them are servers with another API. With `named`, no node is asked for members. */
  readonly targets: (reach?: Reach) => Promise<readonly Target[]>;
  /** The nodes that are serving now. Throws a Failure if there is none. */
  readonly serving: () => Promise<ServingNodes>;
  /** All members, including those that are down. */
  readonly all: () => Promise<readonly ServingNode[]>;
  /** Returns the id if it is valid, otherwise throws a usage Failure. */
  readonly requireNode: (id: string) => string;
  /** Variables with which `ssh` reaches the hosts. */
  readonly environment: NodeJS.ProcessEnv;
  /** ENGRAM_CLUSTER_ID, unless `--nodes` or `--cluster` names other nodes than the configured ones. */
  readonly clusterId?: string | undefined;
  /** If the nodes are pods, which have no ssh. */
  readonly statefulSet?: StatefulSet;
  readonly testCluster?: TestCluster;
};

/** Nodes that are given explicitly may belong to a real cluster, so no test cluster is required. */
export function namesRealCluster(
  options: ConnectOptions,
): options is ConnectOptions & { readonly nodes: string } {
  return options.nodes !== undefined && options.cluster === undefined;
}

/** Returns the host of the node. Throws a usage Failure with the known nodes if there is none. */
export function requireNode(
  { hosts }: { readonly hosts: readonly KnownHost[] },
  id: string,
): KnownHost {
  const host = hosts.find((candidate) => candidate.id === id);
  if (host !== undefined) return host;
  const known = hosts.map((candidate) => `\`${candidate.id}\``).join(', ');
  throw new Failure('usage', `Unexpected node \`${id}\`, expected one of ${known}`);
}
