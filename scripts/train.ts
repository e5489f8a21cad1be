// `npm run train`: starts an incident on a test cluster, shows only its notification, and opens the operator's shell.
// When the person leaves it, the scenario judges.

import { randomInt } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { Command } from 'commander';
import { execa } from 'execa';
import pc from 'picocolors';
import { docsPath } from '../ops/cli/docs.ts';
import { waitUntil } from '../ops/cli/wait.ts';
import type { Exercise } from '../ops/validation/exercise.ts';
import { alertSlug, runbookUrlPath, runReportSchema } from '../runner/index.ts';
import { incidents } from './scenarios.ts';
import { limitMinutes, signals, writeLibrary } from './train/library.ts';

const root = resolve(import.meta.dirname, '..');
const [wanted] = new Command('npm run train --')
  .description('Exit code 0 if you have mended the incident, 1 if not, 3 if it could not be made.')
  .argument('[alert]', 'such as EngramNodeDown, or the file of a scenario; default: any')
  .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2))
  .parse().args;
const suitable = incidents(root).filter(({ isExercise }) => isExercise);
const choice = suitable.filter(
  ({ alert, file }) =>
    wanted === undefined || wanted === alert || resolve(wanted) === join(root, file),
);
const incident = choice[randomInt(Math.max(choice.length, 1))];
if (incident === undefined) {
  const alerts = [...new Set(suitable.map(({ alert }) => alert))].sort().join(', ');
  console.error(`train: there is no exercise for ${wanted}; there are some for ${alerts}`);
  process.exit(2);
}

const folder = mkdtempSync(join(tmpdir(), 'engram-train-'));
process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
// Ctrl-C reaches the runner too, which then takes the cluster down.
process.on('SIGINT', () => undefined);
const files = writeLibrary(root, folder, incident);
const report = join(folder, 'report.json');
const seed = `${randomInt(1, 1_000_000)}`;
console.error('train: starting a cluster, and breaking it');
const run = execa(
  join(root, 'runner/bin/runbook'),
  ['run', files.scenario, '--seed', seed, '--report', report],
  {
    cwd: root,
    reject: false,
    all: true,
    stdin: 'ignore',
    env: { ENGRAM_TEST_HOSTS: 'machines', EXERCISE_SHELL: files.shell },
  },
);
let hasEnded = false;
void run.then(() => {
  hasEnded = true;
});

const atDesk = (script: string, stdio: 'pipe' | 'inherit' = 'pipe') =>
  execa('sh', ['-c', `exec ${readFileSync(files.shell, 'utf8')} bash -c "$0"`, script], {
    reject: false,
    stdio,
  });
let node = '';
const hasBegun = async (): Promise<boolean> => {
  if (existsSync(files.shell)) node = `${(await atDesk(`cat ~/${signals.alert}`)).stdout}`;
  return hasEnded || node !== '';
};
await waitUntil(hasBegun, { timeoutMs: 600_000, intervalMs: 500 });
if (node === '') {
  console.error(
    `${(await run).all}\ntrain: the incident could not be made. Test machines need root on Debian`,
  );
  process.exit(3);
}

const query = node === '-' ? '' : `?node=${node}`;
console.log(`
${pc.red(pc.bold(`FIRING: ${incident.alert}`))}${node === '-' ? '' : ` on ${node}`}
Runbook: http://localhost:4321${docsPath}${runbookUrlPath(alertSlug(incident.alert))}${query}

\`npm run dev\` in another terminal serves that page. You are on the operator's host now.
Type \`exit\` when the cluster is mended, at the latest in ${limitMinutes} minutes.
`);
const startedAt = new Date();
await atDesk('cd && exec bash -l', 'inherit');
const seconds = Math.round((Date.now() - startedAt.getTime()) / 1_000);
console.error('train: judging');
await atDesk(`touch ~/${signals.over}`);
const { all: output } = await run;
const [judged] = runReportSchema.parse(JSON.parse(readFileSync(report, 'utf8'))).runbooks;
if (judged?.outcome !== 'pass' && judged?.outcome !== 'fail') {
  console.error(`${output}\ntrain: the exercise could not be judged`);
  process.exit(3);
}

const exercise: Exercise = {
  format: 1,
  started_at: startedAt.toISOString(),
  seconds,
  alert: incident.alert,
  cause: incident.title,
  mended: judged.outcome === 'pass',
};
const record = `.runbook/exercises/${exercise.started_at.replaceAll(/\D/g, '').slice(0, 14)}.json`;
mkdirSync(join(root, record, '..'), { recursive: true });
writeFileSync(join(root, record), `${JSON.stringify(exercise, null, 2)}\n`);
console.log(`
${exercise.mended ? pc.green('✓ Mended') : pc.red('✗ Not mended')} after ${Math.floor(seconds / 60)} min ${seconds % 60} s
The cause: ${incident.title}
What was done and what was checked: ${incident.file}
The record: ${record}`);
process.exitCode = exercise.mended ? 0 : 1;
