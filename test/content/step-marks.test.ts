// No page has what only a test may run, and every step says what it does to a cluster.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { project, publishedRunbooks } from '../site/support/project.ts';
import { drillText } from '../support/drill-text.ts';

const pages = publishedRunbooks()
  .map(({ runbook }) => runbook)
  .filter(({ file }) => file.startsWith('content/operations/'))
  .map((runbook) => ({
    file: runbook.file,
    steps: runbook.sections.flatMap(({ steps }) => steps),
    text: readFileSync(join(project, runbook.file), 'utf8'),
  }));

test('no page has a command or a sentence of a drill', () => {
  const unmarked = pages.flatMap(({ file, text }) =>
    text
      .split('\n')
      .flatMap((line, index) => (drillText.test(line) ? [`${file}:${index + 1} ${line}`] : [])),
  );
  expect(pages.length).toBeGreaterThan(30);
  expect(unmarked).toEqual([]);
});

test('every step states its class', () => {
  const unclassed = pages.flatMap(({ file, steps }) =>
    steps.filter(({ risk }) => risk === 'unclassed').map(({ id }) => `${file} ${id}`),
  );
  expect(unclassed).toEqual([]);
});
