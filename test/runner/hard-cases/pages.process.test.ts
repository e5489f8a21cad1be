// Page in, verdict and message out. `UPDATE=1` writes the expected files anew.
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { requirePrograms } from '../../support/needs.ts';
import { pageNames, pagesFolder, runPages } from './run-pages.ts';

beforeEach(() => requirePrograms('pgrep'));

describe('a page about a hard case', () => {
  let results: ReadonlyMap<string, string> = new Map();

  beforeAll(async () => {
    results = await runPages();
  }, 180_000);

  test.each(pageNames)(
    '%s gets the verdict and the messages that stand beside it',
    async (name) => {
      const path = join(pagesFolder, `${name}.txt`);
      const text = results.get(name) ?? '';
      if (process.env['UPDATE'] === '1') await writeFile(path, text);
      expect(text).toBe(await readFile(path, 'utf8'));
    },
  );
});
