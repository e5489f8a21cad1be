// The page about reports names every reporter, and none that does not exist.
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { parseReporter, reporterNames } from '../../runner/results/files/reporter-option.ts';

const readPage = (path: string): string =>
  readFileSync(resolve(import.meta.dirname, `../../content/${path}.md`), 'utf8');

test('the table of the reference has every reporter', () => {
  const named = [...readPage('reference/reports').matchAll(/^\| `(\w+)` \|/gm)].map(
    ([, name]) => name,
  );
  expect(named).toEqual(reporterNames);
});

test('every `--reporter` of the guide to CI is one that the command line takes', () => {
  const options = [...readPage('guides/set-up-ci').matchAll(/--reporter "?([^\s"'`]+)/g)].map(
    ([, option]) => option ?? '',
  );
  expect(options.length).toBeGreaterThan(4);
  for (const option of options) expect(() => parseReporter(option)).not.toThrow();
});
