// @module-tag full
// Every scenario with TLS, on the best hosts that this system has. Its pages must not pass if they lie, and a
// browser that is given the same outputs must offer the same commands. On machines, the same boot proves its undos
// and a reboot, and zsh runs the page. Bash runs the pages in `npm run verify` and in the other parts.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect } from 'vitest';
import type { Proof } from '../../runner/model/audit.ts';
import { recordRuns } from '../../scripts/verify/record.ts';
import { listAllScenarios } from '../../scripts/verify/scenarios.ts';
import { expectGreen, expectNoClusterIn } from '../content/expect-scenarios.ts';
import { createLiar } from '../content/mutants/liar.ts';
import { record } from '../content/mutants/record.ts';
import { hasMachines, needsMachines } from '../ops/support/machines.ts';
import { needsNamespaces } from '../ops/support/ops.ts';
import { listDifferences } from '../promises/reader/fresh-runs.ts';
import { currentEnvironment } from '../support/current-environment.ts';
import { firstSeed } from '../support/seeds.ts';
import { testEachScenario } from './chosen.ts';

/** For all scenarios together. */
const mutantsMin = 300;
const all = (await listAllScenarios()).filter(({ tags }) => !tags.includes('kubernetes'));
const liar = createLiar();
let [clusters, proved] = ['', 0];

beforeAll(async () => {
  clusters = await mkdtemp(join(tmpdir(), 'clusters-'));
});

function hasTag(file: string, tag: string): boolean {
  return all.some((one) => one.file === file && one.tags.includes(tag));
}

function findNeeds(file: string) {
  return hasMachines || hasTag(file, 'machines') ? needsMachines : needsNamespaces;
}

function runScenario(file: string, proofs: readonly Proof[] | undefined) {
  const env = {
    ...currentEnvironment(),
    ENGRAM_OPS_HOME: clusters,
    ENGRAM_TEST_HOSTS: hasMachines ? 'machines' : 'namespaces',
    ENGRAM_TEST_REUSE_WHILE: String(process.pid),
    // The other runs prove these pages without TLS.
    ENGRAM_TEST_TLS: 'yes',
  };
  return record(file, firstSeed, env, proofs);
}

function chooseProofs(file: string): readonly Proof[] | undefined {
  if (!hasMachines) return undefined;
  // With `no-undo-proof`, an undo would rightly be refused or leave a backup, or it would spoil the Cause or the Outcome.
  const cannotUndo = hasTag(file, 'undo-costs-majority') || hasTag(file, 'no-undo-proof');
  return cannotUndo ? ['reboot', 'zsh'] : ['undo', 'reboot', 'zsh'];
}

/** The first repair restores a bare majority, so its undo must not stop that node again. */
async function expectRefusedUndo(file: string): Promise<void> {
  const { report } = await runScenario(file, ['undo']);
  const undos = report.runbooks[0]?.steps.filter(({ id }) => id.startsWith('undo-'));
  expect(JSON.stringify(undos)).toMatch(/would cost the majority.*takes effect at its next start/);
}

testEachScenario(
  'passes with its proofs, and fails for every lie about what comes out',
  findNeeds,
  async (file) => {
    const { report, tried } = await runScenario(file, chooseProofs(file));
    await recordRuns(report);
    expectGreen(report, hasMachines ? 'machine' : 'namespace');
    expect(await liar.findSurvivors(tried)).toEqual([]);
    expect(await listDifferences(report)).toEqual([]);
    // A refused undo ends the run, so it needs a boot of its own.
    if (hasMachines && hasTag(file, 'undo-costs-majority')) await expectRefusedUndo(file);
    proved += 1;
  },
);

afterAll(async () => {
  await expectNoClusterIn(clusters);
  await rm(clusters, { recursive: true });
  const { failed, refused, survived } = liar.fates;
  process.stdout.write(`lies: ${failed} failed, ${refused} refused, ${survived} survived\n`);
  expect(failed + refused + survived).toBeGreaterThanOrEqual((mutantsMin * proved) / all.length);
});
