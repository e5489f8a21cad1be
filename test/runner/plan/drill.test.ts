import { expect, test } from 'vitest';
import { parseRunbook } from '../../../runner/index.ts';
import { inRunOrder } from '../../../runner/model/run-order.ts';
import type { Section } from '../../../runner/model/runbook.ts';
import { planRun } from '../../../runner/plan/plan-run.ts';
import { page as withFrontMatter } from '../cli/run-cli.ts';

const page = (...titles: readonly string[]): readonly Section[] =>
  titles.map((title, line) => ({ title, line, role: 'body', steps: [] }));

test.each([
  [
    ['Prerequisites', 'Steps', 'Rollback', 'Drill'],
    ['Prerequisites', 'Drill', 'Steps', 'Rollback'],
  ],
  [
    ['Prerequisites', 'Drill', 'Steps'],
    ['Prerequisites', 'Drill', 'Steps'],
  ],
  [
    ['Drill', 'Prerequisites', 'Steps'],
    ['Drill', 'Prerequisites', 'Steps'],
  ],
  [
    ['Look', 'Drill'],
    ['Look', 'Drill'],
  ],
  [
    ['Steps', 'Rollback'],
    ['Steps', 'Rollback'],
  ],
])('%j run as %j', (written, run) => {
  expect(inRunOrder(page(...written), 'body').map(({ title }) => title)).toEqual(run);
});

test('a branch can have a fault of its own in the drill, instead of that of the main path', () => {
  const step = (words: string) => `\`\`\`bash name=${words}\ntrue\n\`\`\`\n`;
  const text = withFrontMatter(
    [
      ...['## Steps', step('start-node'), step('free-disk branch=disk before=kill-node')],
      ...['## Drill', step('write'), step('kill-node'), step('fill-disk branch=disk')],
    ].join('\n'),
  );
  const { runbook } = parseRunbook({ path: 'page.md', text });
  const ids = (drill: boolean) =>
    planRun(runbook, undefined, { drill }, 'disk').phases.flatMap(({ steps }) =>
      steps.map(({ id }) => id),
    );
  expect(ids(true)).toEqual(['write', 'fill-disk', 'free-disk']);
  expect(ids(false)).toEqual(['free-disk']);
});
