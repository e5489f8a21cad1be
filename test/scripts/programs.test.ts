// The tables from which `check` and `--changed` know our programs.
import { expect, test } from 'vitest';
import { commands } from '../../scripts/programs/files.ts';

const findCommands = (file: string) =>
  Object.keys(commands).filter((name) => commands[name]?.includes(file));

test('a file of one command concerns that command, and the validation that may run it', () => {
  expect(findCommands('ops/commands/backup/restore.ts')).toEqual([
    'engram-ops backup',
    'engram-ops validate',
  ]);
});

test('the file of a command that no other one runs concerns only that command', () => {
  expect(findCommands('ops/commands/secret/rotate.ts')).toEqual(['engram-ops secret']);
});

test('a shared procedure concerns each command that imports it', () => {
  expect(findCommands('ops/procedures/frame.ts')).toEqual(
    expect.arrayContaining(['engram-ops backup', 'engram-ops node', 'engram-ops upgrade']),
  );
});

test.for(['ops/main.ts', 'ops/testbed/index.ts', 'ops/cli/options.ts', 'cluster/contract.ts'])(
  '%s belongs to no command, so that it concerns every step',
  (file) => {
    expect(findCommands(file)).toEqual([]);
  },
);
