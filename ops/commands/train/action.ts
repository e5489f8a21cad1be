// `npm run train`: starts an incident on a test cluster, shows only its notification, and opens the operator's shell.
// When the person leaves it, the scenario judges. It needs a checkout, so the help does not list it.
import { randomInt } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { Command } from 'commander';
import { execa } from 'execa';
import * as z from 'zod';
import { docsPath } from '../../cli/docs.ts';
import { green, print, red } from '../../cli/output.ts';
import { waitUntil } from '../../cli/wait.ts';
import { opsFolder } from '../../location.ts';
import type { Exercise } from '../../validation/exercise.ts';
import { type Incident, incidents } from './incidents.ts';
import { limitMinutes, signals, writeLibrary } from './library.ts';

const root = resolve(opsFolder, '..');
const judgedReport = z.object({ outcome: z.enum(['pass', 'fail']) });

function say(text: string, code = 0): number {
  process.stderr.write(`train: ${text}\n`);
  return code;
}

/** Returns the exit code. */
export async function train(args: readonly string[]): Promise<number> {
  const [wanted] = new Command('npm run train --')
    .description(
      'Exit code 0 if you have mended the incident, 1 if not, 3 if it could not be made.',
    )
    .argument('[alert]', 'such as EngramNodeDown, or the file of a scenario; default: any')
    .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2))
    .parse(args, { from: 'user' }).args;
  if (!existsSync(join(root, 'content/_scenarios')))
    return say('exercises need a checkout of the repository', 2);
  const suitable = incidents(root).filter(({ isExercise }) => isExercise);
  const choice = suitable.filter(
    ({ alert, file }) =>
      wanted === undefined || wanted === alert || resolve(wanted) === join(root, file),
  );
  const incident = choice[randomInt(Math.max(choice.length, 1))];
  const alerts = [...new Set(suitable.map(({ alert }) => alert))].sort().join(', ');
  if (!incident) return say(`there is no exercise for ${wanted}; there are some for ${alerts}`, 2);
  const folder = mkdtempSync(join(tmpdir(), 'engram-train-'));
  process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
  // Ctrl-C reaches the runner too, which then takes the cluster down.
  process.on('SIGINT', () => undefined);
  return await exercise(incident, folder);
}

async function exercise(incident: Incident, folder: string): Promise<number> {
  const { scenario, shell } = writeLibrary(root, folder, incident);
  const report = join(folder, 'report.json');
  say('starting a cluster, and breaking it');
  let hasEnded = false;
  const env = { ENGRAM_TEST_HOSTS: 'machines', EXERCISE_SHELL: shell };
  const run = execa(
    join(root, 'runner/bin/runbook'),
    ['run', scenario, '--seed', `${randomInt(1, 1_000_000)}`, '--report', report],
    { cwd: root, reject: false, all: true, stdin: 'ignore', env },
  ).finally(() => {
    hasEnded = true;
  });
  let node = '';
  const hasBegun = async (): Promise<boolean> => {
    if (existsSync(shell)) node = `${(await asOperator(shell, `cat ~/${signals.alert}`)).stdout}`;
    return hasEnded || node !== '';
  };
  await waitUntil(hasBegun, { timeoutMs: 600_000, intervalMs: 500 });
  if (node === '')
    return say(
      `${(await run).all}\nThe incident could not be made. Test machines need root on Debian`,
      3,
    );
  notify(incident.alert, node === '-' ? '' : node);
  const startedAt = new Date();
  await asOperator(shell, 'cd && exec bash -l', 'inherit');
  const seconds = Math.round((Date.now() - startedAt.getTime()) / 1_000);
  say('judging');
  await asOperator(shell, `touch ~/${signals.over}`);
  const { all: output } = await run;
  const { data } = judgedReport.safeParse(JSON.parse(readFileSync(report, 'utf8')));
  if (data === undefined) return say(`${output}\nThe exercise could not be judged`, 3);
  record(incident, startedAt, seconds, data.outcome === 'pass');
  return data.outcome === 'pass' ? 0 : 1;
}

function asOperator(shell: string, script: string, stdio: 'pipe' | 'inherit' = 'pipe') {
  const command = `exec ${readFileSync(shell, 'utf8')} bash -c "$0"`;
  return execa('sh', ['-c', command, script], { reject: false, stdio });
}

function notify(alert: string, node: string): void {
  const slug = alert
    .replaceAll(/(?<=[a-z\d])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])/g, '-')
    .toLowerCase();
  print(`
${red(`FIRING: ${alert}`)}${node && ` on ${node}`}
Runbook: http://localhost:4321${docsPath}/operations/runbooks/${slug}${node && `?node=${node}`}

\`npm run dev\` in another terminal serves that page. You are on the operator's host now.
Type \`exit\` when the cluster is mended, at the latest in ${limitMinutes} minutes.
`);
}

function record(
  { alert, title: cause, file }: Incident,
  start: Date,
  seconds: number,
  mended: boolean,
): void {
  const at = start.toISOString();
  const result: Exercise = { format: 1, started_at: at, seconds, alert, cause, mended };
  const path = `.runbook/exercises/${at.replaceAll(/\D/g, '').slice(0, 14)}.json`;
  mkdirSync(join(root, path, '..'), { recursive: true });
  writeFileSync(join(root, path), `${JSON.stringify(result, null, 2)}\n`);
  print(`
${mended ? green('✓ Mended') : red('✗ Not mended')} after ${Math.floor(seconds / 60)} min ${seconds % 60} s
The cause: ${cause}
What was done and what was checked: ${file}
The record: ${path}`);
}
