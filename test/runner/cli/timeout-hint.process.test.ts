// Only a step that has reached its own time limit is told how to raise it.
import { expect, test } from 'vitest';
import { fence, livePage } from './live-page.ts';

const hint = 'raise `timeout=`';

test('a step that times out gets the hint', async () => {
  const step = fence('bash name=hang risk=read-only timeout=200ms', 'tail -f /dev/null');
  const { runbook } = await livePage(step);
  expect((await runbook('run a.md --target here')).stdout).toContain(hint);
});

test('a step whose output only quotes such a message does not', async () => {
  const step = fence('bash name=quote risk=read-only', 'echo "(the step\'s \\`timeout\\`)"');
  const { runbook } = await livePage(step + fence('text expect', 'fine'));
  const { exitCode, stdout } = await runbook('run a.md --target here');
  expect(exitCode).toBe(1);
  expect(stdout).not.toContain(hint);
});
