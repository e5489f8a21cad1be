// @module-tag full
// Every scenario on machines with its undos, a reboot and zsh; or a planned one, interrupted after each change.
import { execa } from 'execa';
import { expect } from 'vitest';
import { needsMachines } from '../ops/support/machines.ts';
import { firstSeed } from '../support/seeds.ts';
import { testEachScenario } from './chosen.ts';

const proofs = process.env['TEST_PART'] === 'interruptions' ? 'again' : 'undo,reboot,zsh';

testEachScenario(
  `passes with --prove ${proofs}`,
  () => needsMachines,
  async (file) => {
    const run = execa({ env: { ENGRAM_TEST_HOSTS: 'machines' }, reject: false, all: true });
    const ran =
      await run`runner/bin/runbook run ${file} --prove ${proofs} --seed ${firstSeed} --reporter brief`;
    expect(ran.exitCode, ran.all).toBe(0);
  },
);
