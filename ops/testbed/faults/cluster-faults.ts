// Connects the lab's registry of faults with the nodes of a test cluster, and words its answers.
import {
  type FaultChange,
  FaultRegistry,
  type FaultSelector,
  isSelected,
  kindOf,
  NetworkFaults,
} from '../../../lab/index.ts';
import { ports } from '../../client/ports.ts';
import { mainProgram } from '../../location.ts';
import type { Cluster } from '../nodes/cluster.ts';
import {
  amountOf,
  type ClusterFault,
  type FaultOutcome,
  idOf,
  type ListedFault,
  whereOf,
} from './fault.ts';
import { NodeEdges } from './node-edges.ts';
import { ProcessFaults } from './processes.ts';

export type FaultRequest =
  | {
      readonly kind: 'inject';
      readonly faults: readonly ClusterFault[];
      /** Milliseconds until the supervisor clears them; null for never. */
      readonly forMs: number | null;
    }
  | { readonly kind: 'clear'; readonly selector: FaultSelector };

export class ClusterFaults {
  readonly #processes: ProcessFaults;
  readonly #registry: FaultRegistry<ClusterFault>;

  constructor(cluster: Cluster) {
    const processes = new ProcessFaults(cluster);
    const edges = new NodeEdges(cluster);
    const network = networkOf(cluster);
    this.#processes = processes;
    this.#registry = new FaultRegistry({
      idOf,
      begin: (fault) => processes.begin(fault),
      apply: async (faults) => {
        await network?.set(faults);
        await edges.set(faults);
      },
      confirm: (fault) => processes.confirm(fault),
      end: (fault) => processes.end(fault),
      fateOf: (fault) => processes.fateOf(fault),
    });
    for (const host of cluster.hosts) host.onChange(() => this.#registry.review());
  }

  list(): readonly ListedFault[] {
    return this.#registry
      .list()
      .map((active) => ({ ...active, state: this.#processes.stateOf(active.fault) ?? null }));
  }

  /** Returns one outcome per fault, in the order of execution. */
  async change(request: FaultRequest): Promise<readonly FaultOutcome[]> {
    if (request.kind === 'inject') {
      const injected = await this.#registry.inject(request.faults, request.forMs);
      return injected.map((change) => outcomeOf(change, describeInjected(change)));
    }
    const cleared = await this.#registry.clear((fault) => isSelected(fault, request.selector));
    return cleared.map((change) => outcomeOf(change, describeCleared(change)));
  }
}

/** Undefined on loopback, where the nodes filter their traffic themselves. */
function networkOf({ record, hosts }: Cluster): NetworkFaults | undefined {
  if (!kindOf(record).isIsolated) return undefined;
  return new NetworkFaults({
    hosts: hosts.map(({ id }) => id),
    addressOf: (id) => record.hosts.find((host) => host.id === id)?.address ?? id,
    pidOn: (id) => hosts.find((host) => host.id === id)?.launcherPid,
    ports: { udp: ports.swim, tcp: [ports.http] },
    command: [process.execPath, mainProgram, 'relay'],
  });
}

function outcomeOf(
  { id, fault, changed }: FaultChange<ClusterFault>,
  message: string,
): FaultOutcome {
  return { id, kind: fault.kind, where: whereOf(fault), changed, message };
}

function describeInjected({ id, fault, changed, message }: FaultChange<ClusterFault>): string {
  if (!changed) return `${id} is already active`;
  const amount = amountOf(fault);
  return message ?? `${id} is active${amount === '' ? '' : `: ${amount}`}`;
}

function describeCleared({ id, message }: FaultChange<ClusterFault>): string {
  return `${id} is cleared${message === undefined ? '' : `: ${message}`}`;
}
