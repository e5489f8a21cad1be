// What `npm run verify` promises, in both ways to keep nodes apart; and that the pages would not pass if they lied.
import { mkdir, readdir, readFile } from 'node:fs/promises';
import { join, relative, resolve } from 'node:path';
import { execa } from 'execa';
import pc from 'picocolors';
import { expect, test } from 'vitest';
import { readRecord } from '../../ops/testbed/state/record.ts';
import { type RunbookReport, type RunReport, runReportSchema } from '../../runner/index.ts';
import { formatTrouble } from '../../runner/report/step-trouble.ts';
import type { AttemptedStep } from '../../runner/run/after-step.ts';
import { fewScenarios } from '../../scripts/test/groups.ts';
import { hasMachines, needsMachines } from '../ops/support/machines.ts';
import { hasNamespaces, type Mode, needsHosts, needsNamespaces, root } from '../ops/support/ops.ts';
import { currentEnvironment } from '../support/current-environment.ts';
import { processesWith } from '../support/find-processes.ts';
import { scratchFolder } from '../support/scratch.ts';
import { mutantsOf } from './mutants/generate.ts';
import { type Fate, fateOf } from './mutants/judge.ts';
import { record } from './mutants/record.ts';

/** Only against a runner that hangs: every step and every page has a time limit of its own. */
const deadlineMs = 180 * 60_000;
const hostsOf = { machine: 'machines', namespace: 'namespaces', loopback: 'loopback' };
const mutantsMin = 300;
/** All scenarios but those that need a whole Debian. */
const anywhere = ['content', '--skip-tag', 'machines', '--skip-tag', 'kubernetes'];
/** `verify` always draws the same clusters. These runs draw others each day, and a failure names its seed. */
const seedOfDay = Math.floor(Date.now() / 86_400_000);

test('a few runbooks pass, and leave nothing', { timeout: deadlineMs }, () =>
  expectAllPass(hasNamespaces ? 'namespace' : 'loopback', fewScenarios),
);

test(
  'every scenario that needs no machines passes in namespaces, and leaves nothing',
  { ...needsNamespaces, timeout: deadlineMs, tags: 'full' },
  () => expectAllPass('namespace', [...anywhere, '--seed', `${seedOfDay}`]),
);

test(
  'two runbooks pass on Debian machines, and leave nothing',
  { ...needsMachines, timeout: deadlineMs, tags: 'full' },
  () => expectAllPass('machine', fewScenarios.slice(0, 2)),
);

test(
  'every scenario that needs no machines passes on loopback clusters, and leaves nothing',
  { timeout: deadlineMs, tags: 'full' },
  () => expectAllPass('loopback', [...anywhere, '--seed', `${2 * seedOfDay}`]),
);

test('every runbook passes on the best hosts that this system has, and fails for every lie about what comes out', {
  ...needsHosts(hasMachines || hasNamespaces),
  timeout: deadlineMs,
  tags: 'full',
}, async () => {
  const isolation = hasMachines ? 'machine' : 'namespace';
  const clusters = join(await scratchFolder(), 'clusters');
  const env = {
    ...currentEnvironment(),
    ENGRAM_OPS_HOME: clusters,
    ENGRAM_TEST_HOSTS: hostsOf[isolation],
    ENGRAM_TEST_REUSE_WHILE: String(process.pid),
    // The other runs prove these pages without TLS.
    ENGRAM_TEST_TLS: 'yes',
  };
  const { report, tried } = await record(root, env, {
    ...elsewhere(isolation),
    signal: AbortSignal.timeout(deadlineMs),
    // The test takes an hour or more, so a failure is shown when it happens.
    onFinished: (run) => {
      if (run.outcome !== 'pass') process.stdout.write(`${describeRunbook(run)}\n`);
    },
  });
  await expectEveryLieIsSeen(tried);
  expectGreen(report, isolation);
  await expectNoClusterIn(clusters);
});

/** Scenarios that need machines are left out where there are none. */
function elsewhere(isolation: Mode | 'machine'): { readonly skipTag?: readonly string[] } {
  return { skipTag: isolation === 'machine' ? ['kubernetes'] : ['kubernetes', 'machines'] };
}

/** Idle machines would live as long as this process, so they are ended. */
async function expectNoClusterIn(home: string): Promise<void> {
  const names = await readdir(home);
  expect(names.filter((name) => readRecord(join(home, name))?.phase !== 'idle')).toEqual([]);
  const ops = execa({ cwd: root, env: { ENGRAM_OPS_HOME: home } });
  if (names.length > 0) await ops('ops/bin/engram-ops', ['cluster', 'down', '--all']);
  expect(await processesWith('ENGRAM_OPS_HOME', home)).toEqual([]);
  expect(await readdir(home)).toEqual([]);
}

async function expectAllPass(
  isolation: Mode | 'machine',
  choice: readonly string[],
): Promise<void> {
  const home = await scratchFolder();
  const file = join(home, 'report.json');
  const clusters = join(home, 'clusters');
  const temporary = join(home, 'tmp');
  await mkdir(temporary);
  const run = await execa({
    cwd: root,
    reject: false,
    all: true,
    env: {
      NO_COLOR: '1',
      TMPDIR: temporary,
      ENGRAM_OPS_HOME: clusters,
      ENGRAM_TEST_HOSTS: hostsOf[isolation],
      ENGRAM_TEST_REUSE_WHILE: String(process.pid),
    },
  })(join(root, 'runner/bin/runbook'), [
    ...['run', '--jobs', 'auto'],
    ...['--report', file, ...choice],
  ]);
  // The report first: it holds what failed alone, where the output also holds all that passed.
  const report = await readFile(file, 'utf8').catch(() => undefined);
  if (report === undefined) throw new Error(`No report was written:\n${run.all}`);
  expectGreen(runReportSchema.parse(JSON.parse(report)), isolation);
  expect(run.exitCode, run.all).toBe(0);
  await expectNoClusterIn(clusters);
  // Node keeps its compiled code there.
  const left = (await readdir(temporary)).filter((name) => name !== 'node-compile-cache');
  expect(left).toEqual([]);
}

function expectGreen({ outcome, totals, runbooks }: RunReport, isolation: Mode | 'machine'): void {
  const troubles = runbooks.filter((runbook) => runbook.outcome !== 'pass');
  // As people read it: whoever sees this failure cannot ask the cluster any more.
  if (troubles.length > 0) throw new Error(troubles.map(describeRunbook).join('\n\n'));
  expect(outcome).toBe('pass');
  expect(totals).toMatchObject({ failed: 0, errored: 0 });
  // A page that rightly stops leaves its other steps out.
  const mended = runbooks.filter(({ scenario }) => scenario?.ends !== 'escalated');
  expect(mended.flatMap(({ steps }) => steps).filter((step) => step.outcome === 'skip')).toEqual(
    [],
  );
  expect(totals.runbooks).toBeGreaterThanOrEqual(2);
  expect(totals.assertions).toBeGreaterThan(totals.steps);
  const kinds = runbooks.flatMap(({ facts }) => facts?.['ISOLATION'] ?? []);
  expect([...new Set(kinds)]).toEqual([isolation]);
}

function describeRunbook({ file, scenario, seed, outcome, reason, steps }: RunbookReport): string {
  const path = relative(root, resolve(root, scenario?.file ?? file));
  const head = `${path}${seed === undefined ? '' : ` --seed ${seed}`} ${outcome}: ${reason ?? 'see its steps'}`;
  const bad = steps.flatMap((step) => formatTrouble(step, pc.createColors(false)));
  const taken = steps.flatMap(({ id, row }) => (row ? [`${id}: ${row.when} → ${row.action}`] : []));
  // A step whose row says Stop has passed, and only its output tells why.
  const last = steps.findLast(({ row }) => row !== undefined);
  return [head, ...taken, last?.stdout ?? '', last?.stderr ?? '', ...bad].join('\n');
}

/** What a step printed is judged anew by each page that says something else of it. */
async function expectEveryLieIsSeen(tried: readonly AttemptedStep[]): Promise<void> {
  const pages = new Map<string, readonly string[]>();
  const seen = new Set<string>();
  const fates: Record<Fate, number> = { refused: 0, failed: 0, survived: 0 };
  const survivors: string[] = [];
  for (const step of tried) {
    const { file } = step.phase;
    const key = `${file}\0${step.step.id}`;
    if (seen.has(key)) continue;
    seen.add(key);
    const lines = pages.get(file) ?? (await readFile(file, 'utf8')).split('\n');
    pages.set(file, lines);
    for (const expectation of step.step.expectations) {
      for (const mutant of mutantsOf(lines, expectation)) {
        const fate = await fateOf(mutant, file, step);
        fates[fate] += 1;
        const place = `${relative(root, file)}:${mutant.line}`;
        if (fate === 'survived')
          survivors.push(`${place} ${mutant.kind}: ${mutant.before} -> ${mutant.after}`);
      }
    }
  }
  const count = fates.refused + fates.failed + fates.survived;
  process.stdout.write(
    `${count} lies on ${pages.size} pages: ${fates.failed} failed, ${fates.refused} refused, ${fates.survived} survived\n`,
  );
  expect.soft(survivors).toEqual([]);
  expect.soft(count).toBeGreaterThanOrEqual(mutantsMin);
}
