// A kept verdict depends on the courses that its run has entered, and on no others.
import { expect, test } from 'vitest';
import type { RunbookReport } from '../../../runner/model/report.ts';
import { parseRunbook } from '../../../runner/parse/parse-runbook.ts';
import { linkKey } from '../../../runner/plan/library.ts';
import { planScenario } from '../../../runner/plan/plan-scenario.ts';
import { routeKey, verdictKey } from '../../../runner/reuse/key.ts';
import { fence } from '../cli/live-page.ts';
import { page } from '../cli/run-cli.ts';

const step = (name: string, code = name) => fence(`bash name=${name}`, `echo ${code}`);
const files = {
  'a.md': page(`${step('diagnose')}| If it reports | Then |
| --- | --- |
| \`stopped\` | [Start](#start) |
| \`full\` | [Free](b.md#free) |
| \`up\` | Continue |

## Start

<!-- each=HOST -->

${step('start', 'starting')}`),
  'b.md': page(
    `## Setup\n\n${step('enter', 'entering')}## Free\n\n${step('free', '$KEEP')}## Other\n\n${step('other', 'unused')}## Teardown\n\n${step('tidy', 'tidying')}`,
    '  parameters:\n    KEEP: { description: Days., example: "3", default: "7" }\n',
  ),
  's.md': `---\ntitle: Trouble\nscenario:\n  alert: Down\n  labels: { line: one }\n  source: a report\n---\n\n## Outcome\n\n${step('judge')}`,
};

/** Of a run that has followed this row, and then the last one. */
function keys(row: number, edit: (text: string) => string = (text) => text): string {
  const read = (path: keyof typeof files) =>
    parseRunbook({ path, text: edit(files[path]) }).runbook;
  const [a, b] = [read('a.md'), read('b.md')];
  const library = {
    pages: new Map([a, b].map((each) => [each.file, each])),
    links: new Map([[linkKey('a.md', 'b.md'), 'b.md']]),
  };
  const plan = planScenario(a, { scenario: read('s.md') }, { library });
  const steps = [row, 2].map((index) => ({ file: 'a.md', id: 'diagnose', row: { index } }));
  const report = { steps } as unknown as RunbookReport;
  return `${verdictKey(plan, { fixed: [], variables: [] })} ${routeKey(plan, report)}`;
}

test.each([
  ['a remedy', 'starting', 'begun', [0]],
  ['the list of a remedy', 'each=HOST', 'each=NODE', [0]],
  ['a remedy on another page', '$KEEP', '$KEEP days', [1]],
  ['the Setup of that page', 'entering', 'in', [1]],
  ['its Teardown', 'tidying', 'out', [1]],
  ['its default', '"7"', '"8"', [1]],
  ['where a row leads', 'b.md#free', 'b.md#other', [1]],
  ['a condition', '`full`', '`filled`', [0, 1, 2]],
  ['the order of rows', /(\| `stopped.*\n)(.*\n)/g, '$2$1', [0, 1, 2]],
  ['a label', 'line: one', 'line: two', [0, 1, 2]],
  ['a section that no row leads to', 'unused', 'spare', []],
  ['a heading and the link to it', /(#|## )(start|free)\b/gi, '$1$2-it', []],
  ['prose and positions', '\n## ', '\nSome words.\n\n## ', []],
  ['the source of the scenario', 'a report', 'a talk', []],
])('a change of %s reruns only the runs that have met it', (_, from, to, rerun) => {
  const edit = (text: string) => text.replaceAll(from, to);
  expect(Object.values(files).map(edit)).not.toEqual(Object.values(files));
  expect([0, 1, 2].filter((row) => keys(row) !== keys(row, edit))).toEqual(rerun);
});
