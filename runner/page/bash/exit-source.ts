// Finds the program that gives a command its exit code, also behind `sudo`, `ssh` and the like. All functions are pure.
import { type CommandNode, parse, type Statement, type SyntaxNode } from 'unbash';
import { findQuestion, timedOut } from './questions.ts';
import { listMembers, listNodes, listRedirections, withoutRedirections } from './tree.ts';

export interface ExitSource {
  /** Without its folder. It is empty for a compound command. */
  readonly name: string;
  readonly args: readonly string[];
  /** The exit codes with which it says no. Only a known question has any. */
  readonly answers: readonly number[];
  /** Those of them that may also be an error, such as one of `sudo` or of a redirection. */
  readonly ambiguous: readonly number[];
  /** The programs that pass its exit code on, the outermost first. */
  readonly wrappers: readonly string[];
}

interface Wrapper {
  /** Matches the options that take the next word as their value. */
  readonly valued?: RegExp;
  /** The number of its own operands, which stand before the command. */
  readonly operands?: number;
  /** It ends with 1 after an error of its own. */
  readonly failsWithOne?: true;
}

const ssh: Wrapper = { valued: /^-[a-zA-Z]*[BbcDEeFIiJLlmOoPpQRSWw]$/, operands: 1 };
const containerExec: Wrapper = {
  valued: /^(?:-[a-z]*[cenuw]|--(?:container|env|namespace|user|workdir))$/,
  operands: 1,
};

const wrappers = new Map<string, Wrapper>([
  ['sudo', { valued: /^(?:-[a-zA-Z]*[CDghpRrTtUu]|--(?:user|group))$/, failsWithOne: true }],
  ['doas', { valued: /^-[Cu]$/, failsWithOne: true }],
  ['runuser', { valued: /^-[gGu]$/, failsWithOne: true }],
  ['nsenter', { valued: /^(?:-[GSt]|--target)$/, failsWithOne: true }],
  ['sshpass', { valued: /^-[dfpP]$/, failsWithOne: true }],
  ['env', { valued: /^-[uC]$/ }],
  ['timeout', { valued: /^(?:-[sk]|--signal|--kill-after)$/, operands: 1 }],
  ['nice', { valued: /^-n$/ }],
  ['chroot', { operands: 1 }],
  ['command', {}],
  ['builtin', {}],
]);

const unknown: ExitSource = { name: '', args: [], answers: [], ambiguous: [], wrappers: [] };

export function findExitSource(node: CommandNode): ExitSource {
  const inner = withoutRedirections(node);
  const source = findPlainSource(inner);
  return opensFile(node) ? withAmbiguousOne(source) : source;
}

/** Returns the source of the exit code with which a list of commands ends if it gets to its last one. */
export function findLastSource(statements: readonly Statement[]): ExitSource {
  const last = statements.at(-1)?.command;
  if (last === undefined) return unknown;
  const sources = (last.type === 'AndOr' ? last.commands : [last])
    .flatMap((pipeline) => listMembers(pipeline).slice(-1))
    .map(findExitSource);
  const source = sources.at(-1) ?? unknown;
  if (source.answers.length === 0) return source;
  // In `cd /srv && test -e lock`, the exit code may be that of either command.
  const answers = [...new Set(sources.flatMap((each) => each.answers))];
  const isCertain = statements.length === 1 && sources.every((each) => each.answers.length > 0);
  const ambiguous = isCertain ? sources.flatMap((each) => each.ambiguous) : answers;
  return { ...source, answers, ambiguous };
}

/** Returns the exit codes with which the code may end because a known question in it says no. */
export function listAnsweringCodes(script: SyntaxNode): readonly number[] {
  const nodes = listNodes(script);
  const inConditions = new Set(
    nodes.flatMap((node) => ('clause' in node ? listNodes(node.clause) : [])),
  );
  const codes = nodes
    .filter((node) => node.type === 'Command' || node.type === 'TestCommand')
    .filter((command) => !inConditions.has(command))
    .map(findExitSource)
    // A table must not take the missing file of `grep -s` for a file without a match.
    .flatMap(({ answers, ambiguous }) =>
      answers.filter((code) => code !== 2 || !ambiguous.includes(2)),
    );
  return [...new Set(codes)];
}

/** A failed redirection ends a command with 1. */
function opensFile(node: CommandNode): boolean {
  return listRedirections(node).some(
    (each) => each.type === 'Redirect' && !/^(?:\/dev\/null|[\d-])$/.test(each.target?.value ?? ''),
  );
}

function findPlainSource(node: CommandNode): ExitSource {
  if (node.type === 'TestCommand' || node.type === 'ArithmeticCommand')
    return { ...unknown, name: 'test', answers: [1] };
  if (node.type !== 'Command' || node.name === undefined) return unknown;
  const args = node.args.map((each) => (each.type === 'Word' ? each.value : each.text));
  return findInWords([node.name.value, ...args]);
}

function findInWords([path = '', ...args]: readonly string[]): ExitSource {
  const name = path.replace(/^.*\//s, '');
  const inner = findWrapped(name, args);
  if (inner !== undefined) return { ...inner, wrappers: [name, ...inner.wrappers] };
  const { answers = [], ambiguous = [] } = findQuestion(name, args) ?? {};
  return { name, args, answers, ambiguous, wrappers: [] };
}

/** Returns the source behind a program that runs another. */
function findWrapped(name: string, args: readonly string[]): ExitSource | undefined {
  const [first = ''] = args;
  if (name === 'command' && findQuestion(name, args.slice(0, 1))) return undefined;
  if (name === 'ssh') return findBehindSsh(args);
  if (name === 'xargs') return findBehindXargs(args);
  if (name === 'find') return findBehindFind(args);
  if (/^(?:ba|da)?sh$/.test(name) && /^-[a-z]*c$/.test(first)) return findInScript(args[1] ?? '');
  if (/^(?:kubectl|oc|docker|podman)$/.test(name) && args.includes('exec'))
    return findBehindExec(args.slice(args.indexOf('exec') + 1));
  const wrapper = wrappers.get(name);
  if (wrapper === undefined) return findSubcommand(name, args);
  const source = findInWords(skipOwnWords(args, wrapper));
  return wrapper.failsWithOne ? withAmbiguousOne(source) : source;
}

/** A team's own tool may have `ssh` and `doctor` as subcommands, as in `opsctl ssh db1 test -e lock`. */
function findSubcommand(name: string, args: readonly string[]): ExitSource | undefined {
  if (/^(?:echo|printf|service)$/.test(name) || findQuestion(name, args)) return undefined;
  if (args[0] === 'doctor') return findInWords(args);
  return args[0] === 'ssh' ? withAmbiguousOne(findInWords(args)) : undefined;
}

function findBehindExec(args: readonly string[]): ExitSource {
  const dashes = args.indexOf('--');
  const words = dashes < 0 ? skipOwnWords(args, containerExec) : args.slice(dashes + 1);
  return withAmbiguousOne(findInWords(words));
}

function findBehindSsh(args: readonly string[]): ExitSource {
  const script = skipOwnWords(args, ssh).join(' ');
  // `ssh HOST true` asks whether the host can be reached.
  if (/^(?:true|:|exit|exit 0)$/.test(script))
    return { ...unknown, name: 'true', answers: [255, timedOut] };
  return findInScript(script);
}

/** `xargs` ends with 123 if its command has failed in any way. */
function findBehindXargs(args: readonly string[]): ExitSource {
  const source = findInWords(skipOwnWords(args, { valued: /^-[a-z0]*[adEILnPs]$/ }));
  const answers = source.answers.length > 0 ? [123] : [];
  return { ...source, answers, ambiguous: answers };
}

/** With `-exec … +`, `find` ends with 1 if its command has failed in any way. */
function findBehindFind(args: readonly string[]): ExitSource | undefined {
  if (!args.includes('-exec')) return undefined;
  const source = findInWords(args.slice(args.indexOf('-exec') + 1));
  const answers = source.answers.length > 0 && args.includes('+') ? [1] : [];
  return { ...source, answers, ambiguous: answers };
}

function findInScript(code: string): ExitSource {
  return findLastSource(parse(code).commands);
}

/** Returns the words after a wrapper's own options, operands and assignments. */
function skipOwnWords(args: readonly string[], wrapper: Wrapper): readonly string[] {
  let operands = wrapper.operands ?? 0;
  for (let index = 0; index < args.length; index++) {
    const word = args[index] ?? '';
    if (wrapper.valued?.test(word)) index++;
    else if (/^(?:-|\w+=\S*$)/.test(word)) continue;
    else if (operands === 0) return args.slice(index);
    else operands--;
  }
  return [];
}

function withAmbiguousOne(source: ExitSource): ExitSource {
  return source.answers.includes(1) ? { ...source, ambiguous: [...source.ambiguous, 1] } : source;
}
