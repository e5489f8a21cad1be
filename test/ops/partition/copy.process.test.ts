// The script that copies the data directory of a node that still runs.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { chmod } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { findCopyScript } from '../../../ops/client/frozen-copy.ts';
import { copyScript } from '../../../ops/commands/partition/freeze/files.ts';
import { scratchFolder } from '../../support/scratch.ts';

/** `afterCopy` plays the node, which changes its files after each round of `cp`. */
async function copyWhile(afterCopy: string, files: Record<string, string> = {}) {
  const folder = await scratchFolder({
    'data/wal/first log': 'one\n',
    'data/old': 'old\n',
    ...files,
    'bin/cp': `#!/bin/sh\nPATH=\${PATH#*:}\ncp "$@" && cd "$2" && ${afterCopy}\n`,
  });
  await chmod(join(folder, 'bin/cp'), 0o755);
  const copy = join(folder, 'copy');
  const { exitCode, stderr } = await execa(
    'sh',
    ['-ec', copyScript, 'sh', join(folder, 'data'), copy],
    {
      reject: false,
      env: { PATH: `${folder}/bin:${process.env['PATH']}` },
    },
  );
  return { exitCode, stderr, copy };
}

test('what the node writes and deletes meanwhile is in the copy', async () => {
  const { exitCode, copy } = await copyWhile(
    '{ [ ! -e old ] || { rm old; echo two >> "wal/first log"; }; }',
  );
  expect(exitCode).toBe(0);
  expect(readdirSync(copy)).toEqual(['wal']);
  expect(readFileSync(join(copy, 'wal/first log'), 'utf8')).toBe('one\ntwo\n');
});

test('a copy that never equals the data fails, and does not get its name', async () => {
  const { exitCode, stderr, copy } = await copyWhile('echo more >> old');
  expect([exitCode, existsSync(copy)]).toEqual([1, false]);
  expect(stderr).toContain('still differs');
});

test('a file that an interrupted call has copied halfway is copied again', async () => {
  const { exitCode, copy } = await copyWhile('true', { 'data.frozen-partial/old': 'o' });
  expect([exitCode, readFileSync(join(copy, 'old'), 'utf8')]).toEqual([0, 'old\n']);
});

const frozenAt = (since: string | null) => `${JSON.stringify({ since })}\n`;

test.each([
  ['a copy from this freeze', 'data.frozen-17', frozenAt('Monday'), frozenAt('Monday'), true],
  ['an unfinished copy', 'data.frozen-partial', frozenAt('Monday'), frozenAt('Monday'), false],
  [
    'a copy from an earlier freeze',
    'data.frozen-17',
    frozenAt('Monday'),
    frozenAt('Friday'),
    false,
  ],
  ['a copy of a node that is not frozen', 'data.frozen-17', frozenAt(null), frozenAt(null), false],
])('whether %s counts as saved', async (_, copy, copied, present, isSaved) => {
  const folder = await scratchFolder({
    [`${copy}/forced-read-only.json`]: copied,
    'data/forced-read-only.json': present,
  });
  const { stdout } = await execa('sh', ['-ec', findCopyScript], { cwd: join(folder, 'data') });
  expect(stdout.endsWith(copy)).toBe(isSaved);
});
