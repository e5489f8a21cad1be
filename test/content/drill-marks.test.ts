// What only a drill may run is marked as such, and every step says what it does to a cluster.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { type Step, withoutDrillText } from '../../runner/index.ts';
import { publishedSteps } from '../../src/data/published-steps.ts';
import { project, publishedRunbooks } from '../site/support/project.ts';
import { drillText } from '../support/drill-text.ts';

const pages = publishedRunbooks()
  .map(({ runbook }) => runbook)
  .filter(({ file }) => file.startsWith('content/operations/'))
  .map((runbook) => ({
    runbook,
    file: runbook.file,
    steps: runbook.sections.flatMap(({ steps }) => steps),
    text: withoutDrillText(readFileSync(join(project, runbook.file), 'utf8')),
  }));

test('no command or sentence of a drill stands outside the section Drill without drill marks', () => {
  const unmarked = pages.flatMap(({ file, text }) =>
    text
      .split('\n')
      .flatMap((line, index) => (drillText.test(line) ? [`${file}:${index + 1} ${line}`] : [])),
  );
  expect(pages.length).toBeGreaterThan(30);
  expect(unmarked).toEqual([]);
});

test('no command for operators uses a variable that only the drill sets, unless the page names it', () => {
  const setBy = (steps: readonly Step[]): readonly string[] =>
    steps.flatMap(({ code, captures }) => [
      ...captures,
      ...(code.match(/\b[A-Z][A-Z_\d]*(?==| in )/g) ?? []),
    ]);
  const unset = pages.flatMap(({ runbook, file, steps, text }) => {
    const published = publishedSteps(runbook);
    const known = [
      ...setBy(published),
      ...(runbook.runbook?.parameters ?? []).map(({ name }) => name),
    ];
    return setBy(steps)
      .filter((name) => !known.includes(name) && !text.includes(`\`${name}\``))
      .flatMap((name) =>
        published
          .filter(({ code }) => new RegExp(`\\$\\{?${name}\\b(?!:-)`).test(code))
          .map(({ id }) => `${file} ${id}: ${name}`),
      );
  });
  expect(unset).toEqual([]);
});

test('every step states its class', () => {
  const unclassed = pages.flatMap(({ file, steps }) =>
    steps
      .filter(({ risk, isMarkedReadOnly }) => risk === 'read-only' && isMarkedReadOnly !== true)
      .map(({ id }) => `${file} ${id}`),
  );
  expect(unclassed).toEqual([]);
});
