// Time of `engram-ops doctor` for three machines, all healthy and with trouble on one. A parallel ssh that prints status,
// journal and disks is what an operator would type instead.
import { resolve } from 'node:path';
import { figures, header, row } from './figures.ts';
import { type Goal, sayGoals } from './goal.ts';
import { canRunMachines, MachineCluster, type Situation, situations } from './machine-cluster.ts';

const runs = 5;

const healthy: Situation = { name: 'healthy nodes', cause: '', answer: 'No problem found' };

const byHand = `for n in 1 2 3; do
  timeout 10 ssh node-$n 'systemctl status engram; sudo journalctl -u engram -n 20; df -h' </dev/null >/dev/null 2>&1 &
done; wait`;

/** In milliseconds. */
const limits: Readonly<Record<string, number>> = {
  'a node that is stopped': 800,
  'a node that keeps crashing': 800,
  'a host that is off': 2_000,
};

export async function benchDoctor(): Promise<void> {
  if (!(await canRunMachines())) return;
  await using cluster = await MachineCluster.start(resolve(import.meta.dirname, '../..'));
  const goals: Goal[] = [];
  console.log(`${runs} runs each\n${header}`);
  for (const situation of [healthy, ...situations]) {
    await cluster.enter(situation);
    const own: number[] = [];
    const ssh: number[] = [];
    for (let count = 0; count < runs; count += 1) {
      own.push(await cluster.timeDoctor(situation));
      ssh.push((await cluster.time(byHand)).ms);
    }
    const { name } = situation;
    console.log(`${row(name, figures(own))}\n${row('  parallel ssh', figures(ssh))}`);
    const limit = limits[name];
    if (limit !== undefined) goals.push({ name, value: figures(own).median, limit, unit: 'ms' });
  }
  sayGoals(goals);
}
