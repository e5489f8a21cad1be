// What an upgrade, a rollback and finalizing know about the cluster, and the guards that they share. Pure.
import { Refusal } from '../../cli/failure.ts';
import type { Cluster, Damage, Member } from '../cluster.ts';
import type { Turn } from '../restart/round.ts';

export type ReleaseHost = {
  /** As `systemctl is-active` prints it. */
  readonly service: string;
  /** The release that the node starts with. */
  readonly release: string;
  /** When the link to that release was made, in Unix seconds. */
  readonly switchedAt: number;
};

export type UpgradingNode = Member & {
  /** Its drain is one that a restart has left behind. */
  readonly hasOwnDrain: boolean;
  readonly isCoordinator: boolean;
  /** The number of spaces whose primary it is. */
  readonly primaries: number;
  /** Null for a pod, and if the login fails. */
  readonly host: ReleaseHost | null;
};

/** A host on which a release is missing, differs from its checksums, or does not run. */
export type Defect = { readonly node: string; readonly output: readonly string[] };

export type Versions = {
  readonly cluster: Cluster;
  /** The release that the cluster has finalized. */
  readonly version: string;
  readonly nodes: readonly UpgradingNode[];
  readonly hasPods: boolean;
};

export type UpgradeState = Versions & {
  /** Of the release that the nodes are to get. */
  readonly defects: readonly Defect[];
  readonly damage: readonly Damage[];
  readonly turns: readonly Turn[];
  /** The hosts on which that release would refuse to start. Only an upgrade looks. */
  readonly startErrors?: readonly Defect[];
  /** The hosts on which the finalized release is not intact, so that a rollback would refuse. Only an upgrade looks. */
  readonly withoutOldRelease?: readonly string[];
};

/** Pruning keeps the newest snapshot with this description. */
export const wayBackDescription = 'before the upgrade';

export function compareVersions(left: string, right: string): number {
  return left.localeCompare(right, 'en', { numeric: true });
}

/** The newest release that a node runs. */
export function findNewest({ version, nodes }: Versions): string {
  const running = nodes.map((node) => node.version ?? version);
  return running.toSorted(compareVersions).at(-1) ?? version;
}

/** Whether the node runs the release, and would start with it again. */
export function hasRelease({ version, host }: UpgradingNode, release: string): boolean {
  return version === release && (host?.release ?? release) === release;
}

/** A sentence for each of the nodes that does not serve with the release. */
export function listDeviations(
  nodes: readonly UpgradingNode[],
  release: string,
): readonly string[] {
  return nodes.flatMap(({ id, version, host, isDrained }) => [
    ...(version === release ? [] : [`${id} runs ${version ?? 'an unknown release'}`]),
    ...(host && host.release !== release ? [`${id} would start with ${host.release}`] : []),
    ...(isDrained ? [`${id} is still drained`] : []),
  ]);
}

export function requireLogins({ hasPods }: Versions, nodes: readonly UpgradingNode[]): void {
  const silent = hasPods ? undefined : nodes.find(({ host }) => host === null);
  if (silent === undefined) return;
  const { id, state } = silent;
  throw new Refusal(`refused: ${id} is ${state}, and \`ssh ${id}\` fails`, {
    hint:
      state === 'alive'
        ? `if its host has another name, add \`Host ${id}\` with its \`HostName\` to ~/.ssh/config`
        : 'start its host again, or replace the node',
  });
}

export function requireIntact(
  defects: readonly Defect[],
  nodes: readonly string[],
  release: string,
): void {
  const defect = defects.find(({ node }) => nodes.includes(node));
  if (defect === undefined) return;
  throw new Refusal(
    `refused: release ${release} is missing or damaged on ${defect.node}, or does not run there`,
    {
      details: defect.output.slice(0, 5),
      hint: 'unpack it again in /opt/engram/releases on that host, and add its checksums to SHA256SUMS there',
    },
  );
}
