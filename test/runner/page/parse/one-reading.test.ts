// What looks like a decision, a tab or a step by hand is followed as a person reads it, or the page is refused.
import { expect, test } from 'vitest';
import { allSteps } from '../../../../runner/model/outline.ts';
import { parseRunbook } from '../../../../runner/page/parse/parse-runbook.ts';
import { fence } from '../../cli/live-page.ts';
import { page } from '../../cli/run-cli.ts';

const step = fence('bash name=look risk=read-only', 'look');
const wipe = fence('bash risk=mutating', 'wipe');
const rows = '| --- | --- |\n| `bad` | Stop |\n| `good` | Continue |\n';
const table = `| If it reports | Then |\n${rows}`;

/** The actions of all rows, or the code of the first error. */
function read(body: string): string {
  const { runbook, diagnostics } = parseRunbook({ path: 'a.md', text: page(body) });
  const actions = allSteps(runbook)
    .flatMap(({ decision }) => decision?.rows ?? [])
    .map(({ action, link }) => `${action}${link ? `#${link.anchor}` : ''}`);
  return diagnostics.find(({ severity }) => severity === 'error')?.code ?? actions.join(' ');
}

test.each([
  'Then decide:\n',
  'Then decide:\n\n',
  '<!-- prettier-ignore -->\n',
  '<div class="wide">\n\n',
  '> Mind the colour.\n\n',
])('a table below %j is followed', (between) => {
  expect(read(step + between + table)).toBe('stop continue');
});

test.each([
  ['a row after an empty line', `${table}\n| \`odd\` | [Wipe](#wipe) |\n`],
  ['a row after a comment', `${table}<!-- rare -->\n| anything else | Stop |\n`],
  ['a row without outer pipes', `${table}\n\`odd\` | why | ⚠️ Stop\n`],
  ['another header', `| Output | Action |\n${rows}`],
  ['another header below text', 'Now:\n\n| State | Step |\n| - | - |\n| `bad` | Stop |\n'],
  ['another header above links', '| Output | Action |\n| - | - |\n| `bad` | [Wipe](#wipe) |\n'],
  ['no header', '| `bad` | Stop |\n| - | - |\n'],
  ['too few delimiters', table.replace('| --- | --- |', '| --- |')],
  ['a table inside HTML', `<div>\n${table}</div>\n`],
  ['a table in HTML', '<table><tr><th>If it reports</th><th>Then</th></tr></table>\n'],
  ['an indented table', table.replaceAll(/^\|/gm, '    |')],
  ['a table below a heading', `### Decide\n\n${table}`],
  ['a table below another block', `See:\n\n${fence('yaml', 'a: b')}${table}`],
  ['a second table', `${table}\n${table}`],
])('%s is refused', (_, body) => {
  expect(read(step + body)).toBe('parse/not-a-decision');
});

test.each([
  '| Column | Meaning |\n| - | - |\n| `lag` | See [lag](#lag) |\n',
  '## Troubleshooting\n\n| Symptom | Resolution |\n| - | - |\n| `full` | Escalate |\n| `slow` | Stop the writer |\n',
  `<!--\n${table}-->\n`,
  'Write `<!-- tab: vm -->`, or `a | Stop`.\n\n<!-- tab completion helps; each host has it -->\n',
  `See:\n\n${fence('text title="Edit by hand, then undo it"', 'a')}`,
])('%j is only text', (body) => {
  expect(read(step + body)).toBe('');
});

const readAction = (cell: string) =>
  read(
    `${step}| If it reports | Then |\n| - | - |\n| \`a\` | ${cell.replace('LINK', '[Fix](#fix)')} |\n\n[ref]: #fix\n`,
  );

test.each([
  ['⚠️ Stop: LINK', 'stop#fix'],
  [':warning: **STOP**', 'stop'],
  ['Stop the rollout and [escalate](#escalate)', 'stop#escalate'],
  ['✅ Continue with the next step', 'continue'],
  ['Continue: it is only slow', 'continue'],
  ['Continue with [Fix][ref]', 'continue#fix'],
  ['Return to LINK', 'return#fix'],
  ['Done: nothing to do', 'return'],
  ['It is not running: LINK', 'remedy#fix'],
  ['Do not wait: LINK', 'remedy#fix'],
  ['Undo the template: LINK', 'remedy#fix'],
  ['[Stop the writer](#fix)', 'remedy#fix'],
])('%s means %s', (cell, action) => {
  expect(readAction(cell)).toBe(action);
});

test.each([
  ...[
    'Return it to service: LINK',
    'Return it to service',
    'Done with this node',
    'Done, go to LINK',
  ],
  ...[
    'Continue with Verification',
    'Continue with [Fix][gone]',
    'Continue at step 5',
    'Continue with the next node',
  ],
  ...[
    'Continue after LINK',
    'Continue; see LINK',
    'Continue only if the lead agrees',
    'Continue, or stop',
  ],
  ...[
    'Do not LINK',
    'Never run this: LINK',
    'Don’t LINK',
    '~~LINK~~',
    'LINK is not safe here',
    'Skip LINK',
    '❌ LINK',
  ],
  ...[
    'Stop the writer: LINK',
    'Stop: do not LINK',
    'Data loss. Stop: LINK',
    'LINK, then escalate',
    'Abort: LINK',
    'If you have a backup, LINK',
  ],
])('%s is refused as ambiguous', (cell) => {
  expect(readAction(cell)).toBe('parse/decision-row');
});

test.each([
  ...[
    '<!-- tab: vm -->',
    '<!-- tabs: ON=vm -->',
    '<!-- tab=vm -->',
    '{/* tab: ON=vm */}',
    '<!--\ntab: ON=vm\n-->',
    '[//]: # (tab: ON=vm)',
    'Text <!-- tab: ON=vm -->',
  ],
  ...['{/* each=NODE */}', '<!-- for each NODE -->', '<!-- Each=NODE -->', '<!-- by=hand -->'],
  ...[
    'txt by=hand',
    'Text by=hand',
    'text by-hand',
    'text by hand',
    'text by: hand',
    'text BY=hand',
    'by=hand',
    'text manual',
    'text risk=mutating',
    'text undo',
  ].map((info) => fence(info, 'Unplug it.')),
  `<TabItem label="vm">\n\n${wipe}</TabItem>\n<TabItem label="pod">`,
])('the near miss %j is refused', (mark) => {
  expect(read(`### vm\n\n${mark}\n\n${wipe}`)).toBe('parse/near-miss');
});
