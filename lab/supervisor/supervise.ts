// Runs inside the namespaces of a lab: reads its order from stdin, brings it up, and serves it until its time is over.
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { Faults } from '../faults/faults.ts';
import { LabError } from '../system/error.ts';
import { bootHosts } from './boot.ts';
import { serveControl } from './control.ts';
import type { Order, Progress } from './order.ts';
import { setUpHosts } from './set-up.ts';

export async function supervise(): Promise<void> {
  const say = (progress: Progress): void =>
    void process.stdout.write(`${JSON.stringify(progress)}\n`);
  const lines = createInterface({ input: process.stdin });
  // Nobody would know of a lab whose `up` was interrupted.
  const end = (): never => process.exit();
  lines.on('close', end);
  const [line] = (await once(lines, 'line')) as [string];
  const order = JSON.parse(line) as Order;
  try {
    say({ stage: `booting ${order.plan.hosts.length} machines` });
    const hosts = await bootHosts(order);
    await setUpHosts(hosts, order, (stage) => say({ stage }));
    await serveControl(order.record.name, new Faults(hosts));
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    return say({ error: { code: error.code, message: error.message, details: error.details } });
  }
  lines.off('close', end);
  setTimeout(end, Date.parse(order.record.endsAt) - Date.now());
  say({ isUp: true });
}
