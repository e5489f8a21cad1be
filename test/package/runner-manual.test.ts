// The pages that `runbook-runner` ships are copied as they are, and its users have no Engram.
import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { guides } from '../../runner/index.ts';

test('no page that `runbook explain` prints names Engram', () => {
  const files = [
    ...guides.map((path) => `content/${path}.md`),
    ...globSync('content/reference/errors/*/*.md'),
  ];
  const lines = files.flatMap((file) =>
    readFileSync(file, 'utf8')
      .split('\n')
      .map((line) => `${file}: ${line}`),
  );
  expect(lines.filter((line) => /engram/i.test(line))).toEqual([]);
});
