import { expect, test } from 'vitest';
import { parseRunbook, planRun } from '../../../../runner/index.ts';

const step = '```bash\ntrue\n```';
const text = [
  '---\ntitle: Care\nrunbook: { risk: low, duration: 1m, prerequisites: [], rollback: None.,',
  '  parameters: { ON: { description: Where., choices: [a, b], example: a } } }\n---',
  ...['## Restart it', '### A', '<!-- tab: ON=a -->', step, '#### Wait', step],
  ...['### B', '<!-- tab: ON=b -->', step],
].join('\n\n');

test('a step in a tab has the title of the section around the tabs, or of its own heading', () => {
  const { sections } = parseRunbook({ path: 'page.md', text }).runbook;
  expect(sections.flatMap(({ steps }) => steps.map(({ title }) => title))).toEqual([
    'Restart it',
    'Wait',
    'Restart it',
  ]);
});

test('on a target, only the chosen tab is planned, and it is no loop', () => {
  const { runbook } = parseRunbook({ path: 'page.md', text });
  const { phases } = planRun(runbook, undefined, {
    given: { ON: 'b' },
    target: { name: 'live', prefix: [], env: {} },
  });
  expect(phases.flatMap(({ steps }) => steps.map(({ id, each }) => [id, each]))).toEqual([
    ['step-3', undefined],
  ]);
});
