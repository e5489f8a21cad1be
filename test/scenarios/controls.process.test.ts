// @module-tag full
// Every scenario without its page, on the best hosts that this system has.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, expect } from 'vitest';
import { listAllScenarios } from '../../scripts/verify/scenarios.ts';
import { expectNoClusterIn } from '../content/expect-scenarios.ts';
import { hasMachines, needsMachines } from '../ops/support/machines.ts';
import { needsNamespaces } from '../ops/support/ops.ts';
import { firstSeed } from '../support/seeds.ts';
import { testEachScenario } from './chosen.ts';

const all = await listAllScenarios();
let clusters = '';

beforeAll(async () => {
  clusters = await mkdtemp(join(tmpdir(), 'clusters-'));
});

testEachScenario(
  'fails without its page, unless nothing should change',
  (file) =>
    hasMachines || all.some((one) => one.file === file && one.tags.includes('machines'))
      ? needsMachines
      : needsNamespaces,
  async (file) => {
    const env = {
      ENGRAM_OPS_HOME: clusters,
      ENGRAM_TEST_HOSTS: hasMachines ? 'machines' : 'namespaces',
      ENGRAM_TEST_REUSE_WHILE: String(process.pid),
    };
    const run = execa({ env, reject: false, all: true });
    const ran =
      await run`runner/bin/runbook vacuity ${file} --only controls --reuse --seed ${firstSeed}`;
    expect(ran.exitCode, ran.all).toBe(0);
  },
);

afterAll(async () => {
  await expectNoClusterIn(clusters);
  await rm(clusters, { recursive: true });
});
