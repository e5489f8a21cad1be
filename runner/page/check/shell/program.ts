// Finds the program and options of a command, behind wrappers such as `sudo` and `timeout`.
import type { ShellCommand } from './commands.ts';
import type { ShellWord } from './word.ts';

export interface Program {
  /** Without its folder. */
  readonly name: string;
  /** The word in the source, for messages. */
  readonly word: ShellWord;
  readonly args: readonly ShellWord[];
  /** Whether a wrapper such as `timeout` limits its run time. */
  readonly isBounded: boolean;
}

/** Programs that run another one, with those of their short options that take a value. */
const wrappers: Readonly<Record<string, string>> = {
  sudo: 'CDghpRrTtUu',
  env: 'CSu',
  nohup: '',
  time: 'fo',
  nice: 'n',
  stdbuf: 'ioe',
  exec: 'a',
  command: '',
  builtin: '',
  timeout: 'ks',
};

/** Undefined for a command without a program, or if the program's name is only known at run time. */
export function programOf({ words }: ShellCommand): Program | undefined {
  let rest = words;
  let isBounded = false;
  for (;;) {
    const [word, ...args] = rest;
    if (word === undefined || word.variables.length > 0 || word.scripts.length > 0)
      return undefined;
    const name = word.text.replace(/^.*\//, '');
    const letters = wrappers[name];
    if (letters === undefined) return { name, word, args, isBounded };
    if (name === 'timeout') isBounded = true;
    const { operands } = readOptions(args, letters, { stop: true });
    // `timeout 5s curl …`, `env A=b curl …`
    const skipped = name === 'timeout' ? 1 : operands.findIndex(({ text }) => !/^\w+=/.test(text));
    rest = skipped < 0 ? [] : operands.slice(skipped);
  }
}

export interface Options {
  /** `-x` or `--long`, without values. */
  readonly names: ReadonlySet<string>;
  readonly operands: readonly ShellWord[];
  /** Whether options may come from a variable, so that the list may be incomplete. */
  readonly isOpen: boolean;
}

interface ReadOptions {
  /** Long options that take the next word as their value, unless written with `=`. */
  readonly long?: readonly string[];
  /** Options end at the first operand, as for wrappers. */
  readonly stop?: boolean;
}

/** `letters` are the short options that take a value. */
export function readOptions(
  args: readonly ShellWord[],
  letters: string,
  { long = [], stop = false }: ReadOptions = {},
): Options {
  const names = new Set<string>();
  const operands: ShellWord[] = [];
  let isOpen = false;
  for (let index = 0; index < args.length; index++) {
    const word = args[index];
    if (word === undefined) break;
    const { text } = word;
    if (mayContainOptions(word)) isOpen = true;
    const isOption = /^-./.test(text) && text !== '--';
    if (text === '--' || (!isOption && stop)) {
      for (const rest of args.slice(text === '--' ? index + 1 : index)) operands.push(rest);
      break;
    }
    if (!isOption) {
      operands.push(word);
      continue;
    }
    const [name = text] = text.split('=');
    if (text.startsWith('--')) {
      names.add(name);
      if (name === text && long.includes(name)) index++;
      continue;
    }
    for (const [at, letter] of [...text.slice(1)].entries()) {
      names.add(`-${letter}`);
      if (!letters.includes(letter)) continue;
      if (at === text.length - 2) index++;
      break;
    }
  }
  return { names, operands, isOpen };
}

/** `$OPTIONS` or `"${OPTIONS[@]}"`: one word here, but any number of words at run time. */
function mayContainOptions({ text, variables }: ShellWord): boolean {
  return /\[@\]/.test(text) || variables.some(({ isQuoted }) => !isQuoted);
}
