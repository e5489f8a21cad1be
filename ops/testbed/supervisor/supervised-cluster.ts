// The life of a cluster in the lab's supervisor: from the spec to the end, or to an idle time after which its machines
// serve the next spec.
import { note, type Supervisor } from '../../../lab/index.ts';
import { ClusterFaults } from '../faults/cluster-faults.ts';
import { installationOf } from '../hosts/installations.ts';
import type { Cluster } from '../nodes/cluster.ts';
import { gateway } from '../nodes/prepare.ts';
import { clusterFiles } from '../state/layout.ts';
import type { ClusterRecord } from '../state/record.ts';
import type { ClusterSpec } from '../state/spec.ts';
import { answer, type Controlled } from './answer.ts';
import { bringUp, readClusterId } from './bring-up.ts';
import type { Ready } from './control-contract.ts';

/** Time for which idle machines wait for the next cluster. */
const idleMs = 120_000;

type Current = { spec: ClusterSpec; cluster: Cluster; faults: ClusterFaults };

export class SupervisedCluster implements Controlled {
  current: Current;
  readonly #supervisor: Supervisor<ClusterRecord>;
  #phase: 'busy' | 'running' | 'idle' = 'busy';

  private constructor(supervisor: Supervisor<ClusterRecord>, current: Current) {
    this.#supervisor = supervisor;
    this.current = current;
  }

  /** Creates the hosts, and starts what the spec asks for on them. */
  static async start(spec: ClusterSpec, supervisor: Supervisor<ClusterRecord>): Promise<Ready> {
    const cluster = await installationOf(spec.record).create(spec, supervisor.folder);
    const supervised = new SupervisedCluster(supervisor, adopt(spec, cluster));
    await supervisor.listen((request) => answer(supervised, request));
    return await supervised.#startNodes();
  }

  end(reason: string): void {
    this.#supervisor.end(reason);
  }

  async release(): Promise<boolean> {
    const { cluster, faults } = this.current;
    const reset = cluster.recycling?.reset;
    if (this.#phase !== 'running' || reset === undefined) return false;
    this.#beBusy();
    const difference = faults.list()[0]?.id ?? (await reset().catch(String));
    if (difference !== undefined) {
      note(`the machines cannot be used again: ${difference}`);
      return false;
    }
    this.#supervisor.publish({ ...cluster.record, phase: 'idle', endsAt: Date.now() + idleMs });
    this.#phase = 'idle';
    return true;
  }

  takeIdle(spec: ClusterSpec): boolean {
    const shape = ({ owner, base, record }: ClusterSpec): string =>
      `${owner} ${base} ${record.hosts.length}`;
    if (this.#phase !== 'idle' || shape(spec) !== shape(this.current.spec)) return false;
    this.#beBusy();
    return true;
  }

  async reuse(spec: ClusterSpec): Promise<Ready> {
    const { recycling } = this.current.cluster;
    if (recycling === undefined) throw new Error('these hosts cannot be used again');
    this.current = adopt(spec, await recycling.reuse(spec));
    return await this.#startNodes();
  }

  async #startNodes(): Promise<Ready> {
    const { current } = this;
    const { spec } = current;
    const nodes = await bringUp(current.cluster, spec);
    if (spec.monitoring !== undefined) {
      const { startMonitoring } = await import('../monitoring/stack.ts');
      const { record, folder } = current.cluster;
      const watched = { record, folder, address: gateway, nodes: spec.nodes };
      const monitoring = await startMonitoring({ ...watched, ...spec.monitoring });
      current.cluster = { ...current.cluster, record: { ...record, monitoring } };
    }
    const { record } = current.cluster;
    const clusterId = spec.start ? await readClusterId(record.hosts) : undefined;
    current.cluster.onReady({ ...record, clusterId }, note);
    this.#supervisor.publish({ ...record, phase: 'running' });
    this.#phase = 'running';
    return { record, nodes };
  }

  #beBusy(): void {
    this.#phase = 'busy';
    this.#supervisor.stopClock();
  }
}

/** Also gives this process the cluster's key and CA file. */
function adopt(spec: ClusterSpec, cluster: Cluster): Current {
  if (spec.secrets === undefined) delete process.env['ENGRAM_API_KEY'];
  else process.env['ENGRAM_API_KEY'] = spec.secrets.apiKey;
  if (spec.tls) process.env['ENGRAM_CA_FILE'] = clusterFiles(cluster.folder).ca;
  else delete process.env['ENGRAM_CA_FILE'];
  return { spec, cluster, faults: new ClusterFaults(cluster) };
}
