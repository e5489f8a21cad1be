// Pages sign hand-overs and maintenance marks with `$USER`, which cron and containers do not set.
import { userInfo } from 'node:os';
import { expect, test } from 'vitest';
import { fence, livePage } from '../cli/live-page.ts';

const printsUser = (name: string): string =>
  fence('bash name=who risk=read-only', 'printenv USER') + fence('text expect', name);

test.for([
  ['here', '', userInfo().username],
  ['there', '', userInfo().username],
  ['here', 'alice', 'alice'],
  ['there', 'alice', 'alice'],
] as const)('on the target `%s`, a USER of %j becomes %j', async ([target, given, name]) => {
  const { runbook } = await livePage(printsUser(name));
  const { exitCode, stdout, stderr } = await runbook(`run a.md --target ${target}`, {
    USER: given,
  });
  expect(exitCode, stdout + stderr).toBe(0);
});
