// The commands and options of a team's own programs, as the config's `usage` describes them.

export interface OptionUsage {
  readonly value: 'none' | 'optional' | 'required';
  /** Empty: any value. */
  readonly choices: readonly string[];
}

export interface CommandUsage {
  /** The program and the words that lead here. */
  readonly name: string;
  readonly commands: Map<string, CommandUsage>;
  /** By flag, such as `--within`. */
  readonly options: Map<string, OptionUsage>;
  /** As they are written, such as `<node>` or `[file...]`. */
  operands: readonly string[];
  /** The table has `...` among its options, so that no option is a mistake. */
  takesAnyOption: boolean;
}

/** Returns each program by its name. A key is like `tool drain <node>`, and an option like `-w, --within <time>`. */
export function readUsage(
  table: Readonly<Record<string, readonly string[]>>,
): ReadonlyMap<string, CommandUsage> {
  const programs = new Map<string, CommandUsage>();
  for (const [synopsis, options] of Object.entries(table)) {
    const [program = '', ...words] = synopsis.split(' ');
    let command = enter(programs, program, program);
    for (const word of words.filter((each) => !isOperand(each)))
      command = enter(command.commands, word, `${command.name} ${word}`);
    command.operands = words.filter(isOperand);
    command.takesAnyOption = options.includes('...');
    for (const text of options)
      for (const flag of text.match(/(?<![\w<[|-])--?\w[\w-]*/g) ?? [])
        command.options.set(flag, readOption(text));
  }
  return programs;
}

function isOperand(word: string): boolean {
  return /^[<[]/.test(word);
}

function enter(commands: Map<string, CommandUsage>, word: string, name: string): CommandUsage {
  const command = commands.get(word) ?? {
    name,
    commands: new Map(),
    options: new Map(),
    operands: [],
    takesAnyOption: false,
  };
  commands.set(word, command);
  return command;
}

/** `--hosts <machines|loopback>` takes one of those two words. */
function readOption(text: string): OptionUsage {
  const [, bracket, name = ''] = /([<[])(.*)[>\]]/.exec(text) ?? [];
  const choices = name.includes('|') ? name.split('|') : [];
  if (bracket === undefined) return { value: 'none', choices };
  return { value: bracket === '<' ? 'required' : 'optional', choices };
}
