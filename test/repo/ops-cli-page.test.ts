import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { opsCliPage } from '../../scripts/generate/ops-cli-page.ts';

test('the page of `engram-ops` is what its commands give: run `npm run reference`', () => {
  const { path, text } = opsCliPage();
  expect(readFileSync(path, 'utf8')).toBe(text);
});
