// @module-tag full
// Every command of the packed `engram-ops`, `engram` and `runbook-lab` on the oldest Node, which also runs the nodes.
import type { Command } from 'commander';
import { expect, onTestFinished, test } from 'vitest';
import { createProgram } from '../../ops/commands/program.ts';
import { needsMachines } from '../ops/support/machines.ts';
import { needsNamespaces } from '../ops/support/ops.ts';
import { startObjectStorage } from '../support/object-storage.ts';
import { alone, atTheEnd, inCluster, inLab } from './engram-calls.ts';
import { installOnOldestNode } from './oldest-node.ts';

const timeout = 1_200_000;

function listCommands({ commands }: Command, path: string): string[] {
  return commands.length === 0
    ? [path]
    : commands.flatMap((each) => listCommands(each, `${path} ${each.name()}`));
}

test('every command of `engram-ops` and `engram` works', {
  ...needsNamespaces,
  timeout,
}, async () => {
  const { shell, expectCalls, findUncalled } = await installOnOldestNode();
  onTestFinished(async () => void (await shell('engram-ops cluster down --all')));
  const storage = await startObjectStorage('backups');
  onTestFinished(() => storage.stop());
  const variables = Object.entries(storage.env).map((entry) => entry.join('='));
  await expectCalls(
    [['engram backup list --source s3://backups/engram', /No export/i]],
    variables.join(' '),
  );
  await expectCalls(alone);
  await expectCalls(inCluster, 'engram-ops cluster exec --');
  await expectCalls(atTheEnd);
  const calls = [...alone, ...inCluster, ...atTheEnd, ...inLab];
  const commands = listCommands(
    createProgram(() => {}),
    'engram-ops',
  );
  expect(commands.filter((name) => !calls.some(([line]) => line.includes(name)))).toEqual([]);
  for (const command of ['engram', 'engram backup'])
    expect(await findUncalled(command, calls)).toEqual([]);
});

test('every command of `runbook-lab` works', { ...needsMachines, timeout }, async () => {
  const { shell, expectCalls, findUncalled } = await installOnOldestNode({
    'lab.yml': `hosts: { app: { service: { unit: cron } } }
ready: ssh app-1 true
monitoring: { prometheus: p.yml, alertmanager: a.yml, targets: { own: ['app:9090'] } }`,
    'p.yml': `rule_files: [r*.yml]
global: { scrape_interval: 1s }
scrape_configs:
  - job_name: own
    fallback_scrape_protocol: PrometheusText0.0.4
    relabel_configs: [{ target_label: __address__, replacement: 'localhost:9090' }]`,
    'a.yml': '{ route: { receiver: nobody }, receivers: [{ name: nobody }] }',
    'r.yml': 'groups: [{ name: g, labels: { team: x }, rules: [{ alert: A, expr: up == 0 }] }]',
  });
  onTestFinished(async () => void (await shell('runbook-lab down --all')));
  await expectCalls(inLab);
  for (const command of ['runbook-lab', 'runbook-lab fault'])
    expect(await findUncalled(command, inLab)).toEqual([]);
});
