// @module-tag full
// Planned work on machines, interrupted after each change and started again from the top.
import { execa } from 'execa';
import { expect } from 'vitest';
import { needsMachines } from '../ops/support/machines.ts';
import { firstSeed } from '../support/seeds.ts';
import { testEachScenario } from './chosen.ts';

const run = execa({ env: { ENGRAM_TEST_HOSTS: 'machines' }, reject: false, all: true });

testEachScenario(
  'passes with --prove again',
  () => needsMachines,
  async (file) => {
    const ran =
      await run`runner/bin/runbook run ${file} --prove again --seed ${firstSeed} --reporter brief`;
    expect(ran.exitCode, ran.all).toBe(0);
  },
);
