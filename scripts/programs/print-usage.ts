// Loaded before one of our programs. Instead of reading its arguments, the program then prints its commands and options.
import { writeFileSync } from 'node:fs';
import { type Argument, Command, type Option } from 'commander';

/** What Commander knows about a command, and has no method for. */
interface Settings {
  readonly _defaultCommandName: string | null;
  readonly _executableHandler: boolean;
  readonly _passThroughOptions: boolean;
}

/** Returns one entry for the command and for each below it, in the form of the config's `usage`. */
function describe(command: Command, name: string): readonly (readonly [string, string[]])[] {
  const settings = command as unknown as Settings;
  if (settings._executableHandler) return [[`${name} [command...]`, ['...']]];
  const fallback = command.commands.filter((each) => each.name() === settings._defaultCommandName);
  const own = [command, ...fallback];
  const operands = own.flatMap(({ registeredArguments }) => registeredArguments);
  const synopsis = operands.map((operand) =>
    describeOperand(operand, settings._passThroughOptions),
  );
  const options = own.flatMap((each) => each.options).map(describeOption);
  return [
    [[name, ...synopsis].join(' '), [...options, '-h, --help']],
    ...command.commands.flatMap((child) =>
      [child.name(), ...child.aliases()].flatMap((word) => describe(child, `${name} ${word}`)),
    ),
  ];
}

function describeOperand(operand: Argument, passesThrough: boolean): string {
  const name = operand.variadic
    ? `${passesThrough ? 'command' : operand.name()}...`
    : operand.name();
  return operand.required ? `<${name}>` : `[${name}]`;
}

function describeOption({ flags, argChoices }: Option): string {
  return argChoices ? flags.replace(/(?<=[<[]).*(?=[>\]])/, argChoices.join('|')) : flags;
}

function printUsage(this: Command): never {
  writeFileSync(1, JSON.stringify(Object.fromEntries(describe(this, this.name()))));
  return process.exit(0);
}

Command.prototype.parse = printUsage;
Command.prototype.parseAsync = printUsage;
