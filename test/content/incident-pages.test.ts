// What an alert leads to is read at night on a cluster with other names than those of the rehearsal.
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parseRunbook } from '../../runner/index.ts';
import { publishedSteps } from '../../src/data/published-steps.ts';

const content = join(import.meta.dirname, '../../content');

test('no command of a page that an alert leads to names a node of the rehearsal', async () => {
  const files = (await readdir(content, { recursive: true })).filter((name) =>
    name.endsWith('.md'),
  );
  const named: string[] = [];
  let pages = 0;
  for (const path of files) {
    const text = await readFile(join(content, path), 'utf8');
    const { runbook } = parseRunbook({ path, text });
    if ((runbook.runbook?.alerts ?? []).length === 0) continue;
    pages += 1;
    for (const { id, code } of publishedSteps(runbook))
      if (/\bnode-\d/.test(code)) named.push(`${path}: ${id}`);
  }
  expect(pages).toBeGreaterThan(5);
  expect(named).toEqual([]);
});
