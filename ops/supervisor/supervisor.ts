// The life of a cluster in its supervisor: from the order to the end, or to an idle time after which its machines serve
// the next order.
import { FaultRegistry } from '../faults/registry.ts';
import { clusterFiles, nodeFiles } from '../layout.ts';
import { openDoor } from '../machines/door.ts';
import { writeRecord } from '../state/record.ts';
import { bringUp } from './bring-up.ts';
import { type Cluster, createCluster, gateway, removeCluster, reuseCluster } from './cluster.ts';
import { type Controlled, ControlServer } from './control-server.ts';
import type { Order, Ready } from './order.ts';
import { keepRotating } from './rotate-logs.ts';

/** Milliseconds for which idle machines wait for the next cluster. */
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
  #current: { order: Order; cluster: Cluster; faults: FaultRegistry } | undefined;
  #phase: 'busy' | 'running' | 'idle' = 'busy';
  #timer: NodeJS.Timeout | undefined;

  constructor(options: SupervisorOptions) {
    this.#options = options;
  }

  get current(): { order: Order; cluster: Cluster; faults: FaultRegistry } {
    if (this.#current === undefined) throw new Error('there is no cluster yet');
    return this.#current;
  }

  /** Creates the hosts. */
  async create(order: Order): Promise<void> {
    const { folder } = this.#options;
    this.#adopt(order, await createCluster(order, folder));
    await new ControlServer(this).listen(clusterFiles(folder).control);
  }

  /** Starts what the order asks for on the hosts. */
  async start(): Promise<Ready> {
    const { folder, note } = this.#options;
    const { current } = this;
    const { order } = current;
    const nodes = await bringUp(current.cluster, order);
    if (order.monitoring !== undefined) {
      const { startMonitoring } = await import('../monitoring/stack.ts');
      const { record } = current.cluster;
      const place = { record, folder, address: gateway, nodes: order.nodes };
      const monitoring = await startMonitoring({ ...place, ...order.monitoring });
      current.cluster = { ...current.cluster, record: { ...record, monitoring } };
    }
    const { record, site } = current.cluster;
    if (site !== undefined) openDoor(site.operator, record, folder);
    else
      keepRotating(
        record.hosts.map(({ id }) => nodeFiles(folder, id).log),
        note,
      );
    this.#enter('running', record.endsAt);
    return { event: 'ready', record, nodes };
  }

  end(): void {
    this.#options.end('down');
  }

  async release(): Promise<boolean> {
    const { order, cluster, faults } = this.current;
    const reset = cluster.site?.reset;
    if (this.#phase !== 'running' || reset === undefined) return false;
    this.#enter('busy');
    const difference = faults.list()[0]?.id ?? (await reset(order).catch(String));
    if (difference !== undefined) {
      this.#options.note(`the machines cannot be used again: ${difference}`);
      return false;
    }
    const endsAt = Date.now() + idleMs;
    writeRecord(cluster.folder, { ...cluster.record, phase: 'idle', endsAt });
    this.#enter('idle', endsAt);
    return true;
  }

  takeIdle(order: Order): boolean {
    const shape = ({ owner, base, record }: Order): string =>
      `${owner} ${base} ${record.hosts.length}`;
    if (this.#phase !== 'idle' || shape(order) !== shape(this.current.order)) return false;
    this.#enter('busy');
    return true;
  }

  async reuse(order: Order): Promise<Ready> {
    this.#adopt(order, await reuseCluster(this.current.cluster, order));
    const ready = await this.start();
    writeRecord(this.#options.folder, { ...ready.record, phase: 'running' });
    return ready;
  }

  async remove(): Promise<void> {
    await removeCluster(this.#current?.cluster);
  }

  #adopt(order: Order, cluster: Cluster): void {
    if (order.secrets === undefined) delete process.env['ENGRAM_API_KEY'];
    else process.env['ENGRAM_API_KEY'] = order.secrets.apiKey;
    if (order.tls) process.env['ENGRAM_CA_FILE'] = clusterFiles(cluster.folder).ca;
    else delete process.env['ENGRAM_CA_FILE'];
    this.#current = { order, cluster, faults: new FaultRegistry(cluster) };
  }

  #enter(phase: 'busy' | 'running' | 'idle', endsAt?: number): void {
    this.#phase = phase;
    clearTimeout(this.#timer);
    if (endsAt !== undefined)
      this.#timer = setTimeout(() => this.#options.end('its time is over'), endsAt - Date.now());
  }
}
