// What each command of engram-ops needs of a server, found in the code that its action can reach.
import { globSync } from 'node:fs';
import { join } from 'node:path';
import { Command } from 'commander';
import { createProgram } from '../../../ops/commands/program.ts';
import { Sources } from './sources.ts';

/** By the words of the command. Only commands that take the address of a node. */
export function commandNeeds(root: string): ReadonlyMap<string, readonly string[]> {
  const sources = new Sources();
  const files = globSync(
    ['ops/commands/*/**/*.ts', 'ops/procedures/**/*.ts'].map((pattern) => join(root, pattern)),
  );
  const own = new Map(
    [...actionsOfCommands()].map(([name, action]) => {
      const called = [...action.matchAll(/\.(\w+)\b/g)].map(([, word = '']) => word);
      const entries = files.flatMap((file) =>
        called.filter((word) => sources.exports(file, word)).map((word) => [file, word] as const),
      );
      if (entries.length === 0)
        throw new Error(
          `The action of \`${name}\` names no function of ops/commands/ or ops/procedures/: call one by its name`,
        );
      return [name, sources.reachedFrom(entries)] as const;
    }),
  );
  // A validation runs other commands.
  const withCalled = ({ needs, commandLines }: ReturnType<Sources['reachedFrom']>) => [
    ...needs,
    ...commandLines.flatMap((line) => own.get(commandIn(line, [...own.keys()]) ?? '')?.needs ?? []),
  ];
  return new Map([...own].map(([name, reached]) => [name, withCalled(reached)]));
}

/** The command that a line of arguments starts with. */
export function commandIn(line: string, names: readonly string[]): string | undefined {
  // `run` is the default command of its group.
  const lines = [`${line} `, `${line} `.replace(/^(\S+) (?=-|[^a-z]|$)/, '$1 run ')];
  return names.find((name) => lines.some((one) => one.startsWith(`${name} `)));
}

/** The source text of each action. Commander does not return an action, so it is noted while the program is built. */
function actionsOfCommands(): ReadonlyMap<string, string> {
  const noted = new Map<Command, string>();
  const { action } = Command.prototype;
  Command.prototype.action = function (this: Command, handler) {
    noted.set(this, String(handler));
    return action.call(this, handler);
  };
  try {
    createProgram(() => {});
  } finally {
    Command.prototype.action = action;
  }
  const wordsOf = (command: Command): readonly string[] =>
    command.parent === null ? [] : [...wordsOf(command.parent), command.name()];
  return new Map(
    [...noted]
      .filter(([{ options }]) => options.some(({ envVar }) => envVar === 'CLUSTER_NODES'))
      .map(([command, text]) => [wordsOf(command).join(' '), text]),
  );
}
