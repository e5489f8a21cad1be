// A section is the page's Rollback, or it runs in its turn. Where its heading leaves that open, the writer has to say.

import { expect, test } from 'vitest';
import { allSteps } from '../../../../runner/model/outline.ts';
import { rollbackSteps } from '../../../../runner/model/run-order.ts';
import { linkKey } from '../../../../runner/plan/library.ts';
import { withSharedRows } from '../../../../runner/plan/shared-rows.ts';
import { codesOf, pageOf, parsePage } from '../check/pages.ts';

const look = ['bash risk=read-only', 'shopctl version'];
const deploy = ['bash risk=mutating', 'shopctl deploy 2.1'];
const goBack = ['bash name=go-back risk=mutating', 'shopctl deploy 2.0'];
const inTurn = '<!-- runbook ignore check/unclear-rollback: the release is bad -->';
const decide = (...rows: string[]) => ['| If you see | Then |', '| - | - |', ...rows].join('\n');

function readPage(blocks: Parameters<typeof pageOf>[0]) {
  const text = pageOf(blocks);
  const rollback = rollbackSteps(parsePage(text)).map(({ id }) => id);
  return { rollback, codes: codesOf(text, /unclear-rollback|needless-silence/) };
}

test.each([
  ...['Rolling back', 'Rollback instructions', 'Step 3: Rollback', 'How to roll back', 'Undo'],
  ...['Roll the release back', 'Reverting', 'Backout plan', 'If it fails: rollback', '🔙 Rollback'],
  ...['Fallback', 'Downgrade', 'Restore the previous version', 'If something goes wrong'],
])(
  'a change below another is refused under `%s`, until the writer says that it is a step',
  (title) => {
    expect(readPage([deploy, `## ${title}`, goBack]).codes).toEqual(['check/unclear-rollback']);
    expect(readPage([deploy, inTurn, `## ${title}`, goBack])).toEqual({ rollback: [], codes: [] });
  },
);

test.each([
  ['is the first change', [look, '## Roll back the release', goBack]],
  ['only reads', [deploy, '## Before a rollback', look]],
  ['is an aside', [deploy, '## Rolling back', '<!-- aside -->', goBack]],
  [
    'is a remedy',
    [deploy, look, decide('| `bad` | [Fix](#rolling-back) |'), '## Rolling back', goBack],
  ],
  ['is the title', ['# Rollback', deploy, '## Steps', goBack]],
  ['is about something else', [deploy, '## Roll out the backend', goBack]],
])('such a section needs no word if it %s', (_, blocks) => {
  expect(readPage(blocks)).toEqual({ rollback: [], codes: [] });
});

test('a bold line is no heading, so a change below `**Rollback**` is refused too', () => {
  expect(readPage([deploy, '**Rollback**', goBack]).codes).toEqual(['check/unclear-rollback']);
  expect(readPage([deploy, inTurn, '**Rollback:**', goBack]).codes).toEqual([]);
  expect(readPage([deploy, '**Rollback**', 'None.', '## Next', goBack]).codes).toEqual([]);
  expect(readPage([deploy, '## Rollback', goBack, '**Revert the rest**', deploy]).codes).toEqual(
    [],
  );
});

test('a numbered Rollback is refused between other steps, and is one of them once the writer says so', () => {
  const [above, below] = [
    ['## 1. Look', look],
    ['## 2. Roll back', goBack, '## 3. Look again', look],
  ];
  expect(readPage([...above, ...below]).codes).toEqual(['check/unclear-rollback']);
  expect(readPage([...above, inTurn, ...below])).toEqual({ rollback: [], codes: [] });
});

test.each([
  ['a number, after the last step', [deploy, '## 2. Rollback', goBack]],
  ['no number, between steps', [deploy, '## Rollback', goBack, '## Troubleshooting', look]],
  ['a heading inside it', [deploy, '## Steps', '### Rollback', '#### Revert the release', goBack]],
])('a Rollback may have %s', (_, blocks) => {
  expect(readPage(blocks)).toEqual({ rollback: ['go-back'], codes: [] });
});

test.each([
  ['2. Verification', '2-verification', '2. Verification', '2-verification'],
  ['2. Verification', '2-verification', 'Verification', 'verification'],
  ['Verification', 'verification', '5. Verification', '5-verification'],
])(
  'a shared row to `%s` (#%s) leads to the section `%s` of the page that borrows it',
  (title, link, own, anchor) => {
    const table = decide(`| \`well\` | [Verify](#${link}) |`);
    const shared = { ...parsePage(pageOf([look, table, `## ${title}`, look])), file: 'shared.md' };
    const borrowing = decide('| another known cause | Continue with [its fix](shared.md) |');
    const page = parsePage(pageOf([look, borrowing, `## ${own}`, look]));
    const library = {
      pages: new Map([[shared.file, shared]]),
      links: new Map([[linkKey(page.file, 'shared.md'), shared.file]]),
    };
    const [step] = allSteps(withSharedRows(page, library));
    expect(step?.decision?.rows.at(-1)?.link).toEqual({ page: '', anchor });
  },
);
