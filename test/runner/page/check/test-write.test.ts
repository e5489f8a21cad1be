// A Verification may prove that a system works by writing to it.
import { expect, test } from 'vitest';
import { checkRunbook, parseRunbook } from '../../../../runner/index.ts';
import { fence } from '../../cli/live-page.ts';
import { page } from '../../cli/run-cli.ts';

const ok = fence('text expect', 'OK');
const write = fence('bash risk=mutating', 'store put probe 1');

function check(end: string): readonly string[] {
  const text = page(`## Steps\n\n${fence('bash risk=mutating', 'store repair')}${ok}${end}`);
  const { runbook } = parseRunbook({ path: 'p.md', text });
  return checkRunbook(runbook, text, { template: [] }).map(({ code }) => code);
}

test.for(['## Verification\n\n', '### 3. Verify the fix\n\n', '## Verification\n\n### Write\n\n'])(
  'a write with an expectation below %j checks the page',
  (heading) => {
    expect(check(heading + write + ok)).toEqual([]);
  },
);

test.for([
  `## Verification\n\n${write}`,
  `## Verification\n\n${write.replace('mutating', 'destructive')}${ok}`,
  `## Finish\n\n${write}${ok}`,
])('%j is no check', (end) => {
  expect(check(end)).toContain('check/unverified-change');
});
