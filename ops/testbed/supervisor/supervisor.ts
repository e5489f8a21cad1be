// The life of a cluster in its supervisor: from the spec to the end, or to an idle time after which its machines serve
// the next spec.
import { ClusterFaults } from '../faults/cluster-faults.ts';
import { kindOf } from '../hosts/kinds.ts';
import type { Cluster } from '../nodes/cluster.ts';
import { gateway } from '../nodes/prepare.ts';
import { clusterFiles } from '../state/layout.ts';
import { writeRecord } from '../state/record.ts';
import type { ClusterSpec } from '../state/spec.ts';
import { bringUp, readClusterId } from './bring-up.ts';
import type { Ready } from './control-contract.ts';
import { type Controlled, ControlServer } from './control-server.ts';

/** Time for which idle machines wait for the next cluster. */
const idleMs = 120_000;

export type SupervisorOptions = {
  readonly folder: string;
  /** Ends the supervisor, which then removes the cluster. */
  readonly end: (reason: string) => void;
  /** Writes to the supervisor's log. */
  readonly note: (text: string) => void;
};

export class Supervisor implements Controlled {
  readonly #options: SupervisorOptions;
  #current: { spec: ClusterSpec; cluster: Cluster; faults: ClusterFaults } | undefined;
  #phase: 'busy' | 'running' | 'idle' = 'busy';
  #timer: NodeJS.Timeout | undefined;

  constructor(options: SupervisorOptions) {
    this.#options = options;
  }

  get current(): { spec: ClusterSpec; cluster: Cluster; faults: ClusterFaults } {
    if (this.#current === undefined) throw new Error('there is no cluster yet');
    return this.#current;
  }

  /** Creates the hosts. */
  async create(spec: ClusterSpec): Promise<void> {
    const { folder } = this.#options;
    this.#adopt(spec, await kindOf(spec.record).create(spec, folder));
    await new ControlServer(this).listen(clusterFiles(folder).control);
  }

  /** Starts what the spec asks for on the hosts. */
  async start(): Promise<Ready> {
    const { folder, note } = this.#options;
    const { current } = this;
    const { spec } = current;
    const nodes = await bringUp(current.cluster, spec);
    if (spec.monitoring !== undefined) {
      const { startMonitoring } = await import('../monitoring/stack.ts');
      const { record } = current.cluster;
      const watched = { record, folder, address: gateway, nodes: spec.nodes };
      const monitoring = await startMonitoring({ ...watched, ...spec.monitoring });
      current.cluster = { ...current.cluster, record: { ...record, monitoring } };
    }
    const { record } = current.cluster;
    const clusterId = spec.start ? await readClusterId(record.hosts) : undefined;
    current.cluster.onReady({ ...record, clusterId }, note);
    this.#enter('running', record.endsAt);
    return { event: 'ready', record, nodes };
  }

  end(): void {
    this.#options.end('down');
  }

  async release(): Promise<boolean> {
    const { cluster, faults } = this.current;
    const reset = cluster.recycling?.reset;
    if (this.#phase !== 'running' || reset === undefined) return false;
    this.#enter('busy');
    const difference = faults.list()[0]?.id ?? (await reset().catch(String));
    if (difference !== undefined) {
      this.#options.note(`the machines cannot be used again: ${difference}`);
      return false;
    }
    const endsAt = Date.now() + idleMs;
    writeRecord(cluster.folder, { ...cluster.record, phase: 'idle', endsAt });
    this.#enter('idle', endsAt);
    return true;
  }

  takeIdle(spec: ClusterSpec): boolean {
    const shape = ({ owner, base, record }: ClusterSpec): string =>
      `${owner} ${base} ${record.hosts.length}`;
    if (this.#phase !== 'idle' || shape(spec) !== shape(this.current.spec)) return false;
    this.#enter('busy');
    return true;
  }

  async reuse(spec: ClusterSpec): Promise<Ready> {
    const { recycling } = this.current.cluster;
    if (recycling === undefined) throw new Error('these hosts cannot be used again');
    this.#adopt(spec, await recycling.reuse(spec));
    const ready = await this.start();
    writeRecord(this.#options.folder, { ...ready.record, phase: 'running' });
    return ready;
  }

  async remove(): Promise<void> {
    await this.#current?.cluster.remove();
  }

  #adopt(spec: ClusterSpec, cluster: Cluster): void {
    if (spec.secrets === undefined) delete process.env['ENGRAM_API_KEY'];
    else process.env['ENGRAM_API_KEY'] = spec.secrets.apiKey;
    if (spec.tls) process.env['ENGRAM_CA_FILE'] = clusterFiles(cluster.folder).ca;
    else delete process.env['ENGRAM_CA_FILE'];
    this.#current = { spec, cluster, faults: new ClusterFaults(cluster) };
  }

  #enter(phase: 'busy' | 'running' | 'idle', endsAt?: number): void {
    this.#phase = phase;
    clearTimeout(this.#timer);
    if (endsAt !== undefined)
      this.#timer = setTimeout(() => this.#options.end('its time is over'), endsAt - Date.now());
  }
}
