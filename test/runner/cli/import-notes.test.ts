import { expect, test } from 'vitest';
import { summarizeNotes } from '../../../runner/cli/commands/import/notes.ts';

test('what does not run comes first, whatever words a note has', () => {
  const place = { file: 'a.md', line: 1 };
  const summary = summarizeNotes([
    { ...place, message: '`exit 80` skipped the test; in a runbook, it fails' },
    { ...place, message: 'this is a step by hand', unrun: 'step' },
    { ...place, message: 'copied but not converted. It is MDX', unrun: 'page' },
    { ...place, message: 'copied but not converted. It is empty', unrun: 'page' },
  ]);
  expect(summary.trimEnd().split('\n')).toEqual([
    'a.md:1: copied but not converted. It is MDX',
    '  and 1 more of this kind',
    'a.md:1: this is a step by hand',
    'a.md:1: `exit 80` skipped the test; in a runbook, it fails',
  ]);
});
