// A page that is proven without API keys can leave out what a real cluster requires.
import { globSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const fixtures = join(import.meta.dirname, '../../content/_fixtures');

test('every fixture has API keys', async () => {
  const open: string[] = [];
  // That one follows the published page, and the scenario `deployed` sees a wrong key refused.
  const files = globSync(`${fixtures}/*.md`).filter((file) => !file.endsWith('/kubernetes.md'));
  for (const file of files) if (!(await readFile(file, 'utf8')).includes('--keys')) open.push(file);
  expect(files.length).toBeGreaterThan(2);
  expect(open).toEqual([]);
});
