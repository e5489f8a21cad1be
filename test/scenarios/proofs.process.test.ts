// @module-tag full
// Every scenario on machines with its undos, a reboot and zsh; or a planned one, interrupted after each change.
import { execa } from 'execa';
import { expect } from 'vitest';
import { runReportSchema } from '../../runner/index.ts';
import { listAllScenarios } from '../../scripts/verify/scenarios.ts';
import { needsMachines } from '../ops/support/machines.ts';
import { firstSeed } from '../support/seeds.ts';
import { testEachScenario } from './chosen.ts';

const proofs = process.env['TEST_PART'] === 'interruptions' ? 'again' : 'undo,reboot,zsh';
const all = await listAllScenarios();
const run = execa({ env: { ENGRAM_TEST_HOSTS: 'machines' }, reject: false, all: true });
const prove = (file: string, wanted: string, reporter: string) =>
  run`runner/bin/runbook run ${file} --prove ${wanted} --seed ${firstSeed} --reporter ${reporter}`;

/** The first repair restores a bare majority, so its undo must not stop that node again. */
async function expectRefusedUndo(file: string) {
  const { stdout } = await prove(file, 'undo', 'json');
  const [report] = runReportSchema.parse(JSON.parse(stdout)).runbooks;
  const undos = report?.steps.filter(({ id }) => id.startsWith('undo-'));
  expect(JSON.stringify(undos)).toMatch(/would cost the majority.*takes effect at its next start/);
}

testEachScenario(
  `passes with --prove ${proofs}`,
  () => needsMachines,
  async (file) => {
    const isRefused = all.some(
      (one) => one.file === file && one.tags.includes('undo-costs-majority'),
    );
    if (isRefused) await expectRefusedUndo(file);
    const ran = await prove(file, isRefused ? proofs.replace('undo,', '') : proofs, 'brief');
    expect(ran.exitCode, ran.all).toBe(0);
  },
);
