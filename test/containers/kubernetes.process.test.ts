// `npm run verify -- --kubernetes`, on the lab's own cluster.
import { globSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { whyNoContainers } from '../../lab/index.ts';
import { findingCodes } from '../../ops/commands/doctor/codes.ts';
import { runReportSchema } from '../../runner/index.ts';
import { needsHosts, root } from '../ops/support/ops.ts';
import { scratchFolder } from '../support/scratch.ts';

const verify = (env: Record<string, string>, ...args: string[]) =>
  execa(process.execPath, ['scripts/verify.ts', '--kubernetes', ...args], {
    cwd: root,
    reject: false,
    all: true,
    env: { RUNBOOK_KUBE_CONTEXT: '', ...env },
  });

test('without the programs, the pages are reported as not run, with the reason', async () => {
  const { exitCode, stderr } = await verify({ PATH: await scratchFolder() });
  expect(stderr).toMatch(/were not run on Kubernetes.*(is not installed|needs root)/);
  expect(exitCode).toBe(3);
});

test('a scenario does not fall back on the current context', async () => {
  const run = execa({ cwd: root, reject: false, env: { RUNBOOK_KUBE_CONTEXT: '' } });
  const { failed, stderr } =
    await run`runner/bin/runbook run content/_scenarios/kubernetes/deployed.md`;
  expect(stderr).toContain('Left out 1 run, because RUNBOOK_KUBE_CONTEXT is not set');
  expect(failed).toBe(true);
});

test('every scenario and Compose pass, doctor names each problem of a pod, and nothing is left', {
  ...needsHosts((await whyNoContainers()) === undefined),
  tags: 'full',
  timeout: 90 * 60_000,
}, async () => {
  const [labs, file] = [await scratchFolder(), join(await scratchFolder(), 'report.json')];
  const host = () => [
    globSync('/sys/fs/cgroup/**/sandbox-*'),
    readdirSync('/sys/class/net'),
    ['vm/overcommit_memory', 'kernel/panic', 'net/ipv4/ip_forward'].map((name) =>
      readFileSync(`/proc/sys/${name}`, 'utf8'),
    ),
  ];
  const before = host();
  const { exitCode, all, stderr } = await verify({ RUNBOOK_LAB_HOME: labs }, '--report', file);
  process.stdout.write(`${all}\n`);
  expect(exitCode).toBe(0);
  expect(stderr).toMatch(/starting Compose.*Tests .*1 passed.*Compose passed/s);
  const { runbooks } = runReportSchema.parse(JSON.parse(readFileSync(file, 'utf8')));
  expect(runbooks).toHaveLength(readdirSync(join(root, 'content/_scenarios/kubernetes')).length);
  const printed = runbooks
    .flatMap(({ steps }) => steps.filter(({ row }) => row))
    .map(({ stdout, example }) => JSON.stringify([stdout, example]))
    .join();
  expect(findingCodes.filter((code) => code.startsWith('pod-') && !printed.includes(code))).toEqual(
    [],
  );
  expect(readdirSync(labs)).toEqual([]);
  expect(host()).toEqual(before);
});
