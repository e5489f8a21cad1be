// `npm run bench -- --against COMMIT`: how long people wait for this checkout, compared with another commit.
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { canRunMachines, MachineCluster, situations } from '../machine-cluster.ts';
import { counting, runbookPage } from '../pages.ts';
import type { Checkouts } from './checkouts.ts';
import { printRow, timeCall } from './table.ts';

const doctorRounds = 9;
const runnerRounds = 31;

export const rows: Readonly<Record<string, (checkouts: Checkouts) => Promise<void>>> = {
  start: (checkouts) => compareFreshClones(checkouts, false),
  test: (checkouts) => compareFreshClones(checkouts, true),
  site: compareSite,
  doctor: compareDoctor,
  runner: compareRunner,
};

/** `npm test` is timed after `npm start`, so its row has both. */
export const defaultRows = ['test', 'site', 'doctor', 'runner'];

function timeNpm(...args: readonly string[]): (cwd: string) => Promise<number> {
  return (cwd) => timeCall(() => execa('npm', args, { cwd, stdin: 'ignore' }));
}

async function compareFreshClones(checkouts: Checkouts, hasTests: boolean): Promise<void> {
  const clones = await checkouts.cloneBoth();
  await printRow('npm start on a fresh clone', clones, 1, timeNpm('start'));
  if (hasTests) await printRow('npm test after it', clones, 1, timeNpm('test'));
}

async function compareSite(checkouts: Checkouts): Promise<void> {
  await printRow(
    'the build of the site',
    await checkouts.prepareBoth(),
    1,
    timeNpm('run', 'build'),
  );
}

/** Each checkout has a cluster of its own, because `doctor` also starts the program of the nodes. */
async function compareDoctor(checkouts: Checkouts): Promise<void> {
  if (!(await canRunMachines())) return;
  const folders = await checkouts.prepareBoth();
  await using before = await MachineCluster.start(folders.before);
  await using after = await MachineCluster.start(folders.after);
  for (const situation of situations) {
    for (const cluster of [before, after]) await cluster.enter(situation);
    await printRow(`doctor, ${situation.name}`, { before, after }, doctorRounds, (cluster) =>
      cluster.timeDoctor(situation),
    );
  }
}

async function compareRunner(checkouts: Checkouts): Promise<void> {
  const folders = await checkouts.prepareBoth();
  const scratch = await mkdtemp(join(tmpdir(), 'runbooks-bench-'));
  const env = { XDG_CACHE_HOME: join(scratch, 'cache'), NODE_COMPILE_CACHE: join(scratch, 'code') };
  const prepare = async (checkout: string, steps: number) => {
    const cwd = await mkdtemp(join(scratch, 'project-'));
    await writeFile(join(cwd, 'page.md'), runbookPage(counting(steps)));
    const program = join(checkout, 'build/runner/bin/runbook.cjs');
    const run = () => execa(process.execPath, [program, 'run', 'page.md'], { cwd, env });
    // The first run fills the caches.
    await run();
    return run;
  };
  try {
    for (const [name, steps] of [
      ['one step', 1],
      ['200 steps', 200],
    ] as const) {
      const before = await prepare(folders.before, steps);
      const after = await prepare(folders.after, steps);
      await printRow(`runbook run, ${name}`, { before, after }, runnerRounds, timeCall);
    }
  } finally {
    await rm(scratch, { recursive: true, force: true });
  }
}
