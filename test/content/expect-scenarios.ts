// Runs scenarios as `npm run verify` does, and says what a good result is.
import { mkdir, mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, relative, resolve } from 'node:path';
import { execa } from 'execa';
import { expect } from 'vitest';
import { clusters } from '../../ops/testbed/state/record.ts';
import { type RunbookReport, type RunReport, runReportSchema } from '../../runner/index.ts';
import { findFailedGuard } from '../../runner/model/report.ts';
import { formatTrouble } from '../../runner/results/report/step-trouble.ts';
import { createColors } from '../../runner/system/colors.ts';
import { hostsOf, type Mode, root } from '../ops/support/ops.ts';
import { processesWith } from '../support/find-processes.ts';
import { firstSeed } from '../support/seeds.ts';

/** Idle machines would live as long as this process, so they are ended. */
export async function expectNoClusterIn(home: string): Promise<void> {
  const names = await readdir(home);
  expect(names.filter((name) => clusters.read(join(home, name))?.phase !== 'idle')).toEqual([]);
  const ops = execa({ cwd: root, env: { ENGRAM_OPS_HOME: home } });
  if (names.length > 0) await ops('ops/bin/engram-ops', ['cluster', 'down', '--all']);
  expect(await processesWith('ENGRAM_OPS_HOME', home)).toEqual([]);
  expect(await readdir(home)).toEqual([]);
}

/** After a failure, the report and the clusters' folder stay in the temporary folder. */
export async function expectAllPass(
  isolation: Mode | 'machine',
  scenarios: readonly string[],
  seed = firstSeed,
): Promise<void> {
  const home = await mkdtemp(join(tmpdir(), 'runbooks-test-'));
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
    ...['--report', file, '--seed', `${seed}`, ...scenarios],
  ]);
  // The report first: it holds what failed alone, where the output also holds all that passed.
  const report = await readFile(file, 'utf8').catch(() => undefined);
  if (report === undefined) throw new Error(`No report was written:\n${run.all}`);
  expectGreen(runReportSchema.parse(JSON.parse(report)), isolation, scenarios.length);
  expect(run.exitCode, run.all).toBe(0);
  await expectNoClusterIn(clusters);
  // Node keeps its compiled code there.
  const left = (await readdir(temporary)).filter((name) => name !== 'node-compile-cache');
  expect(left).toEqual([]);
  await rm(home, { recursive: true });
}

export function expectGreen(
  { outcome, totals, runbooks }: RunReport,
  isolation: Mode | 'machine',
  size = 1,
): void {
  const troubles = runbooks.filter((runbook) => runbook.outcome !== 'pass');
  // As people read it: whoever sees this failure cannot ask the cluster any more.
  if (troubles.length > 0) throw new Error(troubles.map(describeRunbook).join('\n\n'));
  expect(outcome).toBe('pass');
  expect(totals).toMatchObject({ failed: 0, errored: 0 });
  // A page that rightly stops leaves its other steps out.
  const mended = runbooks.filter(({ handOver }) => handOver === undefined);
  const steps = mended.flatMap((runbook) => runbook.steps);
  const skipped = steps.filter(({ outcome }) => outcome === 'skip');
  expect(skipped.filter(({ unchecked, later }) => !unchecked && !later)).toEqual([]);
  expect(totals.runbooks).toBe(size);
  expect(totals.assertions).toBeGreaterThan(totals.steps - totals.skipped);
  const kinds = runbooks.flatMap(({ facts }) => facts?.['ISOLATION'] ?? []);
  expect([...new Set(kinds)]).toEqual([isolation]);
}

function describeRunbook({ file, scenario, seed, outcome, reason, steps }: RunbookReport): string {
  const path = relative(root, resolve(root, scenario?.file ?? file));
  const head = `${path}${seed === undefined ? '' : ` --seed ${seed}`} ${outcome}: ${reason ?? 'see its steps'}`;
  const bad = steps.flatMap((step) => formatTrouble(step, createColors(false)));
  const taken = steps.flatMap(({ id, row }) => (row ? [`${id}: ${row.when} → ${row.action}`] : []));
  // A step whose row says Stop has passed, and only its output tells why.
  const last = steps.findLast(({ row }) => row !== undefined);
  // In the first lines, because the middle of a long failure is cut.
  const losses = steps
    .filter((step) => step.outcome !== 'pass')
    .flatMap(({ stdout, stderr }) => /^Not found:\n.*/m.exec(`${stdout}\n${stderr}`) ?? []);
  const guard = findFailedGuard(steps) ? ['A check for harm did not pass'] : [];
  return [head, ...guard, ...losses, ...taken, last?.stdout ?? '', last?.stderr ?? '', ...bad].join(
    '\n',
  );
}
