// The steps that a reader counts.
import { expect, test } from 'vitest';
import { parseRunbook } from '../../../runner/index.ts';
import { listStages } from '../../../starlight/data/stages.ts';
import { block } from '../../support/judge-page.ts';

test('the list keeps the numbers of the author, and leaves out fixes and the Rollback', () => {
  const step = (id: string): string => block(`bash name=${id}`, 'true');
  const text = [
    '---\ntitle: T\nrunbook: {}\n---',
    `## Prerequisites\n\n${step('check')}`,
    '## 1. Tell the users\n\nWrite to them.',
    `## 2. Run\n\n${step('plan')}`,
    '| If it reports | Then |\n| --- | --- |\n| `full` | [Free it](#free-it) |\n| `ok` | Continue |',
    `### Free it\n\n${step('free')}`,
    `### The work\n\n${step('work')}`,
    `## Verification\n\n${step('verify')}`,
    `## Rollback\n\n${step('back')}`,
  ].join('\n\n');
  expect(listStages(parseRunbook({ path: 'a.md', text }).runbook)).toMatchObject([
    { title: 'Prerequisites', stepIds: ['check'], isPreparation: true },
    { title: 'Tell the users', stepIds: [], isPreparation: false },
    { title: 'Run', stepIds: ['plan', 'work'], isPreparation: false },
    { title: 'Verification', stepIds: ['verify'], isPreparation: false },
  ]);
});
