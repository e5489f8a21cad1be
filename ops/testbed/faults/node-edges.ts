// Sends every node its faults: in a file that it reads at its start, and over HTTP while it runs.
import type { NodeFaultsInput } from '../../../cluster/contract.ts';
import { Failure } from '../../cli/failure.ts';
import { call, NoAnswer } from '../../client/http.ts';
import { errorOf } from '../../client/node-api.ts';
import type { Cluster } from '../nodes/cluster.ts';
import { noFaults, writeFaultsFile } from '../nodes/faults-file.ts';
import type { NodeHost } from '../nodes/node-host.ts';
import type { HostRecord } from '../state/record.ts';
import type { ClusterFault } from './fault.ts';
import { nodeFaults } from './node-faults.ts';

/** Time for a node to answer; a slowed down node takes longer. */
const timeoutMs = 5_000;

export class NodeEdges {
  readonly #cluster: Cluster;
  /** Per node, as JSON: the faults that it should have, and those that its process has. */
  readonly #wanted = new Map<string, string>();
  readonly #had = new Map<string, string>();
  /** Nodes whose file has changed while they did not serve: a process that was starting has read the earlier one. */
  readonly #missed = new Set<string>();

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    for (const host of cluster.hosts) host.onChange(() => this.#follow(host));
  }

  /** Resolves when all serving nodes have their faults. Others get them when they start or resume. */
  async set(faults: readonly ClusterFault[]): Promise<void> {
    const { record, hosts } = this.#cluster;
    const requests = hosts.map(async (host) => {
      const own = record.hosts.find(({ id }) => id === host.id);
      if (own === undefined) return;
      const text = JSON.stringify(nodeFaults(faults, own, record.hosts, record.isolation));
      const isSent = host.state.state !== 'serving' || (this.#had.get(host.id) ?? text) === text;
      if (isSent && text === (this.#wanted.get(host.id) ?? noFaults)) return;
      this.#wanted.set(host.id, text);
      writeFaultsFile(this.#cluster.folder, host.id, text);
      if (host.state.state === 'serving') await this.#apply(host, own, text);
      else this.#missed.add(host.id);
    });
    const failed = (await Promise.allSettled(requests)).find(({ status }) => status === 'rejected');
    if (failed?.status === 'rejected') throw failed.reason;
  }

  /** A new process has read the file already; a resumed one may have missed an update. */
  #follow(host: NodeHost): void {
    const { state } = host.state;
    const wanted = this.#wanted.get(host.id) ?? noFaults;
    if (state === 'stopped') this.#had.delete(host.id);
    if (state !== 'serving') return;
    const had = this.#had.get(host.id);
    const hasMissed = this.#missed.delete(host.id);
    if (
      had === undefined &&
      !hasMissed &&
      (JSON.parse(wanted) as NodeFaultsInput).rot?.length === 0
    ) {
      this.#had.set(host.id, wanted);
    } else if (had !== wanted) {
      const own = this.#cluster.record.hosts.find(({ id }) => id === host.id);
      // Errors are ignored here: `fault list` shows the node's state, and the next change sends it again.
      if (own !== undefined) void this.#apply(host, own, wanted).catch(() => undefined);
    }
  }

  async #apply(host: NodeHost, { id, url }: HostRecord, text: string): Promise<void> {
    const before = this.#had.get(id);
    this.#had.set(id, text);
    try {
      const request = { method: 'POST', url: `${url}/__test__/faults`, timeoutMs } as const;
      const answer = await call({ ...request, body: JSON.parse(text) });
      if (answer.status === 200) return;
      const error = errorOf(answer);
      if (answer.status === 404 && error?.code === 'RESOURCE_NOT_FOUND') throw noTestNode(id);
      throw new Failure('could-not', error?.message ?? `${id} answered ${answer.status}`, {
        hint: error?.cognitive_guidance,
      });
    } catch (error) {
      if (before === undefined) this.#had.delete(id);
      else this.#had.set(id, before);
      // The node exited during the request. Its next process reads the file.
      if (host.state.state === 'stopped') return;
      if (error instanceof NoAnswer) {
        throw new Failure('could-not', `\`${id}\` does not answer: ${error.message}`);
      }
      throw error;
    }
  }
}

function noTestNode(id: string): Failure {
  return new Failure('could-not', `Faults are not enabled on \`${id}\``, {
    hint: 'add `[test]` and `faults = true` to its engram.toml, and restart the node',
  });
}
