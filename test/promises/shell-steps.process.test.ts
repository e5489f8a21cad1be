// A step runs the same commands as plain bash, until its first failure. `SEED=7` repeats one program.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { judgeStep } from '../../runner/judge/judge-step.ts';
import { shellTextOf } from '../../runner/shell/step-code.ts';
import { currentEnvironment } from '../support/current-environment.ts';
import { stepsOf } from '../support/judge-page.ts';
import { scratchFolder } from '../support/scratch.ts';
import { scheduleSeeds } from '../support/seeds.ts';
import { localShell, oldBash, remoteShell } from '../support/shell.ts';
import { commands, data, drawProgram, failures } from './failures/shell-programs.ts';

const seeds = scheduleSeeds(200, 5000);
process.stdout.write(`The programs are drawn with SEED=${seeds[0]} to ${seeds.at(-1)}\n`);

/** Returns the tries of a program: one without a failure, and one in which each command fails. */
function listTries(seed, { stops }) {
  const tries = [...stops.keys()].map((failing) => {
    const how = failures[(seed + failing) % failures.length];
    return { failing, how, mustStop: stops.get(failing).includes(how) };
  });
  return [{ failing: 'none', how: '', mustStop: false }, ...tries];
}

function readCalls(file) {
  return existsSync(file) ? readFileSync(file, 'utf8').split('\n').slice(0, -1) : [];
}

/** Returns the calls of each try. One process makes them all, each in a subshell. */
async function runInBash(code, tries, { folder, env }, seed) {
  const files = tries.map(({ failing }) => join(folder, `${seed}-bash-${failing}`));
  const runs = tries.map(
    ({ failing, how }, index) =>
      `(CALLS=${files[index]} FAILING=${failing} HOW=${how}\n${code}\n) </dev/null`,
  );
  await execa('bash', { env, input: [commands, ...runs].join('\n'), stdout: 'ignore' });
  return files.map(readCalls);
}

/** Returns the index of the first call of the failing command, or that of the call which still has to follow it. */
function findLastCall(calls, failing, following) {
  const names = calls.map((call) => call.split(' ')[0]);
  const first = names.indexOf(failing);
  return first < 0 || following === undefined ? first : names.indexOf(following, first + 1);
}

/** Returns a description of each try in which the runner differs from bash, or stops in the wrong place. */
async function findDifferences(seed, shell, bench) {
  const program = drawProgram(seed, bench.isOldBash);
  const risk = program.onlyReads ? 'read-only' : 'mutating';
  const [step] = stepsOf(`~~~bash risk=${risk}\n${program.code}\n~~~\n`);
  const tries = listTries(seed, program);
  const inBash = await runInBash(program.code, tries, bench, seed);
  const text = shellTextOf(step);
  const differences = [];
  for (const [index, { failing, how, mustStop }] of tries.entries()) {
    const file = join(bench.folder, `${seed}-runner-${failing}`);
    shell.session.prepend(`CALLS=${file} FAILING=${failing} HOW=${how}; `);
    const { outcome, reason } = judgeStep(step, await shell.observe(text), {});
    const all = inBash[index];
    const place = findLastCall(all, `${failing}`, program.lastCalls.get(failing));
    const expected =
      mustStop && place >= 0
        ? { outcome: 'fail', calls: all.slice(0, place + 1) }
        : { outcome: 'pass', calls: all };
    const seen = { outcome, calls: readCalls(file) };
    if (JSON.stringify(seen) !== JSON.stringify(expected))
      differences.push({ seed, risk, code: program.code, failing, how, expected, seen, reason });
  }
  return differences;
}

/** The shells share the programs among them. `PATH` decides which bash both sides use. */
const shells = [
  { name: 'the local shell', bench: localShell, share: [1, 2, 3, 5, 6] },
  { name: 'the shell of a target', bench: remoteShell('env'), share: [0, 4] },
  { name: 'bash 4.4', bench: localShell, share: [7], isOldBash: true, ...oldBash },
];

for (const { name, bench, share, isOldBash, PATH = process.env['PATH'], needsIt } of shells) {
  test(`in ${name}, a step does what bash does, and stops at the first failure that it does not handle`, {
    ...needsIt,
    timeout: 120_000 + seeds.length * 1000,
  }, async () => {
    const folder = await scratchFolder({ ...data, 'commands.sh': commands });
    const env = { ...currentEnvironment(), PATH, DATA: folder };
    const shell = bench.openShell({ env });
    await shell.run(`. ${folder}/commands.sh`);
    const differences = [];
    for (const seed of seeds.filter((each) => share.includes(each % 8)))
      differences.push(...(await findDifferences(seed, shell, { folder, env, isOldBash })));
    expect(differences.slice(0, 3)).toEqual([]);
  });
}

test('the failure of a job never counts against the next step', async () => {
  const folder = await scratchFolder({ ...data, 'commands.sh': commands });
  const shell = localShell.openShell({ env: { ...currentEnvironment(), DATA: folder } });
  await shell.run(`. ${folder}/commands.sh; CALLS=/dev/null FAILING=1 HOW=no`);
  const steps = ['produce 1 small | tail -n 1 & wait\nact end', 'act 2\nact end'].flatMap((code) =>
    stepsOf(`~~~bash risk=mutating\n${code}\n~~~\n`),
  );
  // It is a race between the job and its step, which a busy host loses in one of 25 rounds.
  for (let round = 0; round < 100; round++) {
    const outcomes = [];
    for (const step of steps)
      outcomes.push(judgeStep(step, await shell.observe(shellTextOf(step)), {}).outcome);
    expect(outcomes, `round ${round}`).toEqual(['fail', 'pass']);
  }
});
