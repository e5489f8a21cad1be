// Three nodes and their client on one processor: what is served beyond the knee, and how soon after an outage.
import { execa } from 'execa';
import { waitUntil } from '../../ops/cli/wait.ts';
import { type Goal, sayGoals } from './goal.ts';
import { type Offer, offerStores, type Second } from './impatient-client.ts';
import { withCluster } from './with-cluster.ts';

/** Stores in a request, and a rate that any host keeps up with. */
const shapes = [
  { batch: 50, slow: 1_000 },
  { batch: 1, slow: 100 },
] as const;

/** The ramp doubles the rate, and then goes on from the last one that held in smaller steps. */
const rampSteps = [2, 1.15] as const;
const factors = [1, 2, 5] as const;
/** The outage: two of the three nodes are frozen. Seconds. */
const outage = { after: 2, lasts: 4, watched: 14 } as const;

type Load = Pick<Offer, 'urls' | 'spaces' | 'batch'>;

export async function benchClusterOverload(): Promise<void> {
  const goals: Goal[] = [];
  for (const { batch, slow } of shapes) {
    await withCluster({ nodes: 3, isolation: 'loopback', profile: 'default' }, async ({ ops }) => {
      const spaces = ['one', 'two', 'three'];
      for (const space of spaces) await ops('spaces', 'create', space);
      const { nodes } = JSON.parse(await ops('cluster', 'status', '--json')) as {
        nodes: { url: string; pid: number }[];
      };
      const pids = nodes.map(({ pid }) => pid);
      const load = { urls: nodes.map(({ url }) => url), spaces, batch };
      await onOneProcessor(pids, async () => goals.push(...(await measure(load, slow, pids))));
    });
  }
  sayGoals(goals);
}

async function measure(load: Load, slow: number, pids: readonly number[]): Promise<Goal[]> {
  const name = load.batch === 1 ? 'single stores' : `batches of ${load.batch}`;
  const knee = await findKnee(load, slow);
  console.log(`${name}: the knee is at ${knee.toFixed(0)} stores/s`);
  const seconds = await secondsToRecover(load, knee / 2, pids.slice(1));
  const goals: Goal[] = [
    { name: `${name}, served again after an outage`, value: seconds, limit: 10, unit: 's' },
  ];
  for (const factor of factors) {
    const run = await offerStores({ ...load, rate: factor * knee, seconds: 10, retries: false });
    const [served = 0, refused = 0, timedOut = 0] = (
      ['served', 'refused', 'timedOut'] as const
    ).map((key) => mean(run, key));
    console.log(
      `  ${factor} × the knee: ${served.toFixed(0)} served, ${refused.toFixed(0)} refused, ${timedOut.toFixed(0)} timed out a second`,
    );
    if (load.batch === 1) continue;
    const value = (100 * served) / knee;
    goals.push({
      name: `${name}, served at ${factor} × the knee`,
      value,
      limit: 80,
      kind: 'at least',
      unit: '%',
    });
  }
  return goals;
}

/** The highest rate of a ramp of which 99 % are served in time. A step that fails is tried once more. */
async function findKnee(load: Load, slow: number): Promise<number> {
  const keepsUp = async (rate: number): Promise<boolean> => {
    const run = await offerStores({ ...load, rate, seconds: 6, retries: false });
    // Some answers to the last second come after the end.
    return mean(run.slice(0, -1), 'servedAtOnce') >= 0.99 * rate;
  };
  let knee = 0;
  for (const step of rampSteps) {
    for (
      let rate = Math.max(slow, knee * step);
      (await keepsUp(rate)) || (await keepsUp(rate));
      rate *= step
    )
      knee = rate;
    if (knee === 0) throw new Error(`The cluster does not serve ${slow} stores a second.`);
  }
  return knee;
}

/** From the end of the outage to the first second in which as much is served as is offered, if it stays so on average. */
async function secondsToRecover(
  load: Load,
  rate: number,
  frozen: readonly number[],
): Promise<number> {
  const end = outage.after + outage.lasts;
  const begin = performance.now();
  const signalAt = async (second: number, signal: NodeJS.Signals): Promise<void> => {
    const isDue = async () => performance.now() - begin >= second * 1_000;
    await waitUntil(isDue, { timeoutMs: second * 2_000, intervalMs: 20 });
    for (const pid of frozen) process.kill(pid, signal);
  };
  const [run] = await Promise.all([
    offerStores({ ...load, rate, seconds: end + outage.watched, retries: true }),
    signalAt(outage.after, 'SIGSTOP'),
    signalAt(end, 'SIGCONT'),
  ]);
  const after = run.slice(end, -1);
  console.log(
    `  after the outage, served in % of the load: ${after.map(({ served }) => ((100 * served) / rate).toFixed(0)).join(' ')}`,
  );
  const first = after.findIndex(
    ({ served }, at) => served >= rate && mean(after.slice(at), 'served') >= 0.95 * rate,
  );
  return first < 0 ? Number.POSITIVE_INFINITY : first + 1;
}

function mean(run: readonly Second[], key: keyof Second): number {
  return run.reduce((sum, second) => sum + second[key], 0) / run.length;
}

/** Binds the nodes and this process to one processor, for as long as the work takes. */
async function onOneProcessor(
  pids: readonly number[],
  work: () => Promise<unknown>,
): Promise<void> {
  const { stdout } = await execa('taskset', ['--cpu-list', '--pid', `${process.pid}`]);
  const allowed = stdout.split(' ').at(-1) ?? '';
  const first = /^\d+/.exec(allowed)?.[0];
  const bind = (list: string, pid: number) =>
    execa('taskset', ['--all-tasks', '--cpu-list', '--pid', list, `${pid}`]);
  for (const pid of [...pids, process.pid]) await bind(`${first}`, pid);
  await work().finally(() => bind(allowed, process.pid));
}
