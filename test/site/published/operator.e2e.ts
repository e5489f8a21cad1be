// The reader's path on real machines: from the alert's link, through clipboard and terminal, to the scenario's Outcome.
import { readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { expect, test } from '@playwright/test';
import { execa } from 'execa';
import { whyNoMachines } from '../../../ops/testbed/hosts/machine/base.ts';
import { currentEnvironment } from '../../support/current-environment.ts';
import { firstSeed } from '../../support/seeds.ts';
import { type Habit, operate } from '../support/operate.ts';
import { Operator } from '../support/operator.ts';
import { publishedRunbooks } from '../support/project.ts';

const incidents = [
  'node-down/two-causes',
  'errors/firewall-for-days',
  'latency/distant-node',
  'majority-lost/required-unit-was-upgraded',
  'drain/ended-too-early',
  'availability/outage-and-disabled-unit',
  'monitoring/exporter-after-update',
  'certificates/renewed-without-restart',
  'disk/dump-beside-the-data',
  'partition/gossip-dropped-by-port',
  'crash-loop/heap-too-small',
  'copies/flipped-bit-behind-firewall',
  'replication/large-packets-vanish',
  'upgrades/interrupted',
  'majority-lost/two-copies-stopped',
  'partition/conflicting-patterns',
  'consolidation/long-interval-on-all',
  'backups/timer-disabled',
  'clock/no-time-service',
  'rebalance/proxy-drops-transfers',
  'availability/key-on-one-node',
  'replication/copy-falls-behind',
  'monitoring/webhook-deleted',
];
const procedures = [
  'planned/cluster-deployed',
  'planned/node-added',
  'planned/node-removed',
  'planned/partition-healed',
  'planned/mistake-undone',
  'upgrades/whole-upgrade',
];

test('each page of an alert has a scenario here', () => {
  const alerts = incidents.map(
    (name) => /alert: (\w+)/.exec(readFileSync(`content/_scenarios/${name}.md`, 'utf8'))?.[1],
  );
  const untested = publishedRunbooks().filter(({ runbook }) => {
    const own = runbook.runbook?.alerts ?? [];
    return own.length > 0 && !own.some((alert) => alerts.includes(alert));
  });
  expect(untested.map(({ url }) => url)).toEqual([]);
});

test.describe('an operator with a browser and a terminal', () => {
  test.describe.configure({ timeout: 30 * 60_000 });
  test.use({ actionTimeout: 30_000 });
  test.beforeEach(async () => {
    test.skip((await whyNoMachines(tmpdir())) !== undefined, 'machines');
    await execa`ops/bin/engram-ops cluster prepare`;
  });

  for (const [index, scenario] of [...incidents, ...procedures].entries()) {
    const habit = index % 3 === 2 ? 'clicking' : 'pasting';
    test(`gets through ${scenario} by ${habit}`, { tag: index === 0 ? [] : '@full' }, async ({
      page,
    }) => {
      await expectSuccess(new Operator(page), scenario, habit, firstSeed);
    });
  }

  test('handles two incidents in a row, and takes nothing from the first into the second', {
    tag: '@full',
  }, async ({ page }) => {
    const operator = new Operator(page);
    const first = await expectSuccess(operator, 'node-down/loopback', 'pasting', firstSeed);
    const second = await expectSuccess(operator, 'node-down/loopback', 'clicking', firstSeed + 1);
    const log = await operator.readLog();
    expect(log).toContain('/crash-loop/');
    expect(log).toContain(`NODE=${second}`);
    expect(log).not.toContain(`NODE=${first}\n`);
  });
});

/** Returns the node that the trouble was on. */
async function expectSuccess(operator: Operator, scenario: string, habit: Habit, seed: number) {
  const env = { ...currentEnvironment(), ENGRAM_TEST_HOSTS: 'machines', FORCE_COLOR: '0' };
  const [run] = (await operate(operator, scenario, habit, env, seed)).runbooks;
  const last =
    run?.steps.find(({ outcome }) => outcome === 'fail') ?? run?.steps.findLast(({ row }) => row);
  expect(run?.outcome, `seed ${seed}: ${run?.reason}\n${last?.stdout}${last?.stderr}`).toBe('pass');
  expect(run?.steps.find(({ id }) => id === 'audit')?.outcome).toBe('pass');
  await expect(operator.bar).toContainText(
    run?.handOver ? 'Stopped' : /You have reached the end|work for another day/,
  );
  return run?.facts?.['HIT'];
}
