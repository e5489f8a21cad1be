// Every command explains itself.
import type { Command } from 'commander';
import { expect, test } from 'vitest';
import { createProgram } from '../../ops/commands/program.ts';

function* everyCommand(command: Command, path: string): Generator<[string, Command]> {
  yield [path, command];
  for (const child of command.commands) yield* everyCommand(child, `${path} ${child.name()}`);
}

const commands = [
  ...everyCommand(
    createProgram(() => {}),
    'engram-ops',
  ),
];

function helpOf(command: Command): string {
  let text = '';
  command.configureOutput({ writeOut: (part) => (text += part) });
  command.outputHelp();
  return text;
}

test('the help lists each command below the task that it serves', () => {
  const [[, program]] = commands;
  const sections = helpOf(program).split('\n\n');
  const findHeading = (name) =>
    sections.find((text) => text.includes(`\n  ${name} `))?.split('\n')[0];
  expect(findHeading('doctor')).toBe('Find out what is wrong:');
  expect(findHeading('fault')).toBe('Use a test cluster:');
  for (const command of program.commands)
    expect(findHeading(command.name()), command.name()).toMatch(/^\w+ .+:$/);
});

test.each(commands)('%s says what it does and shows examples', (path, command) => {
  expect(command.description()).not.toBe('');
  const examples = helpOf(command).split('\nExamples:\n')[1]?.trim().split('\n') ?? [];
  expect(examples.length).toBeGreaterThan(0);
  for (const example of examples) expect(example.trim()).toMatch(/^\$ engram-ops /);
  if (command.commands.length === 0) {
    const own = `$ ${path}`;
    for (const example of examples) expect(example.trim().startsWith(own), example).toBe(true);
  }
});

test.each(commands)('%s describes each of its options', (_path, command) => {
  for (const option of command.options) expect(option.description, option.flags).not.toBe('');
});
