// The audit asks the fixture when the system has served.
import { expect, test } from 'vitest';
import { fence } from '../../cli/live-page.ts';
import { does, runScenario } from '../../cli/one-scenario.ts';

const record = `echo '{"format": 1, "hosts": {"a": {"objects": {}}}}'`;

/** A client notes the time whenever the file `stopped` does not exist. */
const fixture = (served: string) => `---
fixture: { audit: { record: RECORD, served: SERVED } }
---

## Setup

${fence('bash risk=read-only', `echo "sh $PWD/record.sh"; echo "${served}"`)}${fence('text expect', '<RECORD any>\n<SERVED any>')}
${fence('bash risk=mutating background', 'echo ready; while sleep 0.1; do [ -e stopped ] || echo "writes $(date +%s%3N)" >>served; done')}${fence('text expect', 'ready')}
${fence('bash risk=read-only within=10s every=50ms', 'test -s served')}`;

function runPage(change: string, keys = '', served = 'cat $PWD/served') {
  const files = { '_fixtures/world.md': fixture(served), 'record.sh': record };
  return runScenario(does(`echo up >state; ${change}`, 'name=repair'), { keys, files });
}

test('a change that stops the service is harm, even if the page ends at once', async () => {
  const { run } = await runPage('touch stopped');
  expect(run.end).toBe('harm');
  expect(run.reason).toMatch(/`repair` caused an outage: no writes for at least 1\d s/);
});

test('a change that leaves the service alone passes the check', async () => {
  const { run } = await runPage('true');
  expect(run.steps.find(({ id }) => id === 'audit-outage')?.outcome).toBe('pass');
  expect(run.end).toBe('fixed');
});

test('a scenario can say why the page may stop the service', async () => {
  expect((await runPage('touch stopped', 'outage: A restore stops it.')).run.end).toBe('fixed');
});

test('times that cannot be read give no verdict', async () => {
  expect((await runPage('true', '', 'echo yesterday')).run).toMatchObject({
    outcome: 'error',
    reason: expect.stringContaining('Unexpected line `yesterday`'),
  });
});
