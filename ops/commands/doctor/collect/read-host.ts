// From what a node's host has printed to its facts. The functions are pure.
import { readBasics, readVolume, type Transcript } from '../../../../host/index.ts';
import type { NodeFacts, NodeHost } from '../facts.ts';
import { readData } from './read-data.ts';
import { readConfiguration, readInstallation, readProgram } from './read-installation.ts';
import { readNodeNetwork } from './read-network.ts';
import { viewNodeBasics } from './read-service.ts';
import type { Peer } from './scripts.ts';

/** All that the facts of a host are made of. */
export type HostOutput = {
  readonly transcript: Transcript;
  /** The nodes that it was asked to reach. */
  readonly peers: readonly Peer[];
  /** Those of them that have stopped meanwhile, so that their silence says nothing about the network. */
  readonly restarted: readonly string[];
};

/** A symbol survives the copy of a node's facts, and stays out of a bundle. */
const outputKey = Symbol('output');

type WithOutput = { readonly [outputKey]?: HostOutput };

/** Returns the facts of the host, which remember what they were made of. */
export function readHostOutput(output: HostOutput): Pick<NodeFacts, 'host'> & WithOutput {
  return { host: readHostFacts(output), [outputKey]: output };
}

export function findHostOutput(node: NodeFacts & WithOutput): HostOutput | undefined {
  return node[outputKey];
}

function readHostFacts({ transcript, peers, restarted }: HostOutput): NodeHost | null {
  const { sections } = transcript;
  const host = readBasics(transcript);
  const { clock } = host;
  const known = viewNodeBasics(host);
  if (clock === undefined || known === null) return null;
  const installation = readInstallation(host, sections);
  if (installation === null || !host.isRoot)
    return {
      ...known,
      program: null,
      configuration: null,
      data: null,
      volume: null,
      network: null,
    };
  return {
    ...known,
    program: readProgram(sections, installation),
    configuration: readConfiguration(sections, installation),
    data: readData(sections, clock.now),
    volume: readVolume(host.storage, sections),
    network: readNodeNetwork(
      host.network,
      sections,
      installation.settings === null ? [] : peers,
      restarted,
    ),
  };
}
