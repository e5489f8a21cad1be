// The guide holds a change back by the same rule as the browser.
import { expect, test } from 'vitest';
import { fence, livePage } from '../../cli/live-page.ts';
import { inFolder } from '../../consent/person.ts';
import { journalPath } from './guide-page.ts';

const body =
  fence('bash name=plan risk=read-only', 'echo "plan for $DISK"') +
  fence('bash name=wipe risk=destructive undo="impossible: it is gone"', 'echo "$DISK" >>effects');
const parameters =
  '  parameters:\n    DISK: { description: A disk., example: sda, default: sda }\n';

async function guide(answers: readonly string[], ...words: readonly string[]) {
  const { folder, effects, runbook } = await livePage(body, parameters, {
    'runbook.config.mjs': `export const config = {
      template: [], local: true, rules: { 'check/unverified-change': 'off' },
    };`,
  });
  const left = [...answers];
  const screen = await inFolder(folder, ['guide', 'a.md', ...words], () => left.shift());
  const journal = await runbook(`journal ${journalPath(folder)}`);
  return { screen, effects: effects(), journal: journal.stdout };
}

test('a plan that was skipped holds the destructive step', async () => {
  const { screen, effects } = await guide(['s', 'no time', 'wipe']);
  expect(screen).toContain('Do not run this yet. Step `plan` is not done.');
  expect(effects).toEqual([]);
});

test('a plan for another value holds it too, and the journal notes an override', async () => {
  const { screen, effects, journal } = await guide(['', 'v', 'DISK=sdb', 'wipe', 'anyway', 'wipe']);
  expect(screen).toContain('Step `plan` was done with another DISK.');
  expect(effects).toEqual(['sdb']);
  expect(journal).toContain('although `plan` was done with other values');
});

test('the step that `--from` names needs none above it', async () => {
  expect((await guide(['wipe'], '--from', 'wipe')).effects).toEqual(['sda']);
});
