// Compares one call of a program with its usage. A word that the shell would expand may be anything, and is let pass.
import { closestWord } from '../../../model/closest-word.ts';
import { oneOf } from '../../../model/one-of.ts';
import type { ShellWord } from '../shell/word.ts';
import type { CommandUsage, OptionUsage } from './usage.ts';

export interface Mistake {
  /** The word that is wrong. Absent: something is missing. */
  readonly word?: string;
  readonly message: string;
  readonly hint?: string;
}

export interface JudgedCall {
  readonly mistake?: Mistake | undefined;
  /** The command that the program runs in turn, if its last operand is `<command...>`. */
  readonly inner?: readonly ShellWord[];
}

/** `isWhole` is false in prose, where a command is often named without its operands and values. */
export function judgeCall(
  program: CommandUsage,
  args: readonly ShellWord[],
  isWhole: boolean,
): JudgedCall {
  const reading: Reading = { path: [program], command: program, operands: [], isWhole };
  const rest = [...args];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const judged = takeWord(word, rest, reading);
    if (judged !== undefined) return judged;
  }
  const isCountable = isWhole && !args.some(({ text }) => /^(?:--help|-h|--version)$/.test(text));
  return isCountable ? { mistake: countOperands(reading.command, reading.operands) } : {};
}

/** What the words so far have meant. */
interface Reading {
  /** The program, and the commands below it that were named. */
  readonly path: CommandUsage[];
  /** The last of those. */
  command: CommandUsage;
  readonly operands: ShellWord[];
  readonly isWhole: boolean;
}

/** Returns undefined if the next word is to be read too. */
function takeWord(word: ShellWord, rest: ShellWord[], reading: Reading): JudgedCall | undefined {
  const { command, operands } = reading;
  const isInner = /^.command\.\.\./.test(command.operands[operands.length] ?? '');
  if (word.text === '--') return isInner ? { inner: rest } : {};
  if (/^--?[A-Za-z]/.test(word.text)) {
    const mistake = takeOption(word.text, rest, reading);
    return mistake && { mistake };
  }
  if (isInner) return { inner: [word, ...rest] };
  if (operands.length > 0 || !meansCommand(command, word.text)) {
    operands.push(word);
    return undefined;
  }
  const next = command.commands.get(word.text);
  if (next === undefined) return { mistake: describeCommand(command, word.text) };
  reading.path.push(next);
  reading.command = next;
  return undefined;
}

/** Removes the option's value from `rest`. An option of a command above counts too. */
function takeOption(
  text: string,
  rest: ShellWord[],
  { path, command, isWhole }: Reading,
): Mistake | undefined {
  const [, flag = '', attached] = /^(--[^=]+|-.)=?(.+)?/s.exec(text) ?? [];
  const options = new Map(path.flatMap((each) => [...each.options]));
  const option = options.get(flag);
  if (option === undefined) {
    if (flag === '--help' || command.takesAnyOption || !/^[\w-]+$/.test(flag)) return undefined;
    const message = `Unexpected option \`${flag}\`, expected one that \`${command.name}\` has`;
    return { word: flag, message, ...suggest(flag, [...options.keys()]) };
  }
  if (option.value === 'none') return undefined;
  const follows = attached === undefined && rest[0] !== undefined && !/^--\w/.test(rest[0].text);
  const value = follows ? rest.shift()?.text : attached;
  if (value !== undefined) return judgeValue(flag, value, option);
  if (option.value === 'optional' || !isWhole) return undefined;
  return { word: flag, message: `Unexpected \`${flag}\` without a value, expected one` };
}

function judgeValue(flag: string, value: string, { choices }: OptionUsage): Mistake | undefined {
  if (choices.length === 0 || choices.includes(value) || !isPlainWord(value)) return undefined;
  const message = `Unexpected value \`${value}\` of \`${flag}\`, expected ${oneOf(choices)}`;
  return { word: value, message };
}

/** If a command has both operands and commands, only a word that resembles one of the latter is taken for it. */
function meansCommand({ commands, operands }: CommandUsage, word: string): boolean {
  if (commands.size === 0) return false;
  if (operands.length === 0 || commands.has(word)) return true;
  return closestWord(word, [...commands.keys()]) !== undefined;
}

function describeCommand({ name, commands }: CommandUsage, word: string): Mistake | undefined {
  if (!isPlainWord(word)) return undefined;
  const message = `Unexpected command \`${word}\`, expected one that \`${name}\` has`;
  return { word, message, ...suggest(word, [...commands.keys()]) };
}

function countOperands(
  { name, operands: wanted }: CommandUsage,
  given: readonly ShellWord[],
): Mistake | undefined {
  // Without quotes, or as an array, an expansion may become any number of words.
  const isOpen = ({ text, isQuoted }: ShellWord) =>
    text.includes('@') || (!isQuoted && /[$*?{`]/.test(text));
  if (given.some(isOpen)) return undefined;
  const missing = wanted.filter((operand) => operand.startsWith('<'))[given.length];
  if (missing !== undefined)
    return { message: `Unexpected \`${name}\` without \`${missing}\`, expected that argument` };
  const extra = wanted.some((operand) => operand.includes('...'))
    ? undefined
    : given[wanted.length];
  if (extra === undefined) return undefined;
  const expected = wanted.length === 0 ? 'none' : `only \`${wanted.join(' ')}\``;
  const message = `Unexpected argument \`${extra.text}\` of \`${name}\`, expected ${expected}`;
  return { word: extra.text, message };
}

/** Neither a variable nor a placeholder such as `COMMAND` or `…`. */
function isPlainWord(text: string): boolean {
  return /^[a-z][a-z\d-]*$/.test(text);
}

function suggest(word: string, known: readonly string[]): Pick<Mistake, 'hint'> {
  const meant = closestWord(word, known);
  return meant === undefined ? {} : { hint: `did you mean \`${meant}\`?` };
}
