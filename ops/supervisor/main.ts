// The supervisor of one cluster: a detached process that lives as long as the cluster. Its stdin is connected to the
// command that started it: one line with the order, then `release`. If stdin ends before that, the command is gone, and
// the supervisor removes everything. Prints one JSON line per event to stdout.

import { rmSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { Failure } from '../failure.ts';
import { FaultRegistry } from '../faults/registry.ts';
import { clusterFiles, nodeFiles } from '../layout.ts';
import { openDoor } from '../machines/create.ts';
import { bringUp } from './bring-up.ts';
import { type Cluster, createCluster, gateway, removeCluster } from './cluster.ts';
import { ControlServer } from './control-server.ts';
import type { Order, SupervisorEvent } from './order.ts';
import { keepRotating } from './rotate-logs.ts';

/** Runs until the cluster ends. Returns the exit code of the process. */
export async function supervise(folder: string): Promise<number> {
  const { promise: ended, resolve: end } = Promise.withResolvers<string>();
  const leash = createInterface({ input: process.stdin })[Symbol.asyncIterator]();
  const order = JSON.parse((await leash.next()).value ?? 'null') as Order | null;
  if (order === null) return 3;
  if (order.secrets !== undefined) process.env['ENGRAM_API_KEY'] = order.secrets.apiKey;
  if (order.tls) process.env['ENGRAM_CA_FILE'] = clusterFiles(folder).ca;
  let cluster: Cluster | undefined;
  try {
    void leash
      .next()
      .then(({ value }) => value === 'release' || end('the starting command is gone'));
    for (const signal of ['SIGTERM', 'SIGINT', 'SIGHUP'] as const)
      process.on(signal, () => end(signal));
    cluster = await createCluster(order, folder);
    const control = new ControlServer(cluster, new FaultRegistry(cluster), end);
    await control.listen();
    const ready = await Promise.race([bringUp(cluster, order), ended]);
    if (typeof ready === 'string') return 3;
    if (order.monitoring !== undefined) {
      const { nodes } = order;
      const { startMonitoring } = await import('../monitoring/stack.ts');
      const { record } = cluster;
      const monitoring = await startMonitoring({
        record,
        folder,
        address: gateway,
        nodes,
        ...order.monitoring,
      });
      cluster = { ...cluster, record: { ...record, monitoring } };
    }
    if (cluster.operator !== undefined) openDoor(cluster);
    else
      keepRotating(
        cluster.record.hosts.map(({ id }) => nodeFiles(folder, id).log),
        note,
      );
    emit({ event: 'ready', record: cluster.record, nodes: ready });
    setTimeout(() => end('its time is over'), cluster.record.endsAt - Date.now()).unref();
    note(`ended: ${await ended}`);
    return 0;
  } catch (error) {
    emit(failureEvent(error));
    return 3;
  } finally {
    await removeCluster(cluster);
    rmSync(folder, { recursive: true, force: true });
  }
}

function failureEvent(error: unknown): SupervisorEvent {
  if (error instanceof Failure) {
    const { kind, message, hint, details } = error;
    return { event: 'failed', kind, message, details, ...(hint === undefined ? {} : { hint }) };
  }
  const stack = error instanceof Error ? (error.stack ?? error.message) : String(error);
  note(stack);
  return {
    event: 'failed',
    kind: 'could-not',
    message: 'The supervisor failed',
    details: stack.split('\n'),
  };
}

function emit(event: SupervisorEvent): void {
  process.stdout.write(`${JSON.stringify(event)}\n`);
}

function note(text: string): void {
  process.stderr.write(`${new Date().toISOString()} ${text}\n`);
}
