// What builtins and common programs do with the text that they are given.
import { isMarked, keepMarks } from './marks.ts';
import type { Shell } from './shell.ts';

export interface Invocation {
  readonly name: string;
  readonly args: readonly string[];
  readonly input: string;
}

const filters = /^(?:cut|tr|sed|[gm]?awk|e?grep|head|tail|sort|uniq|rev|tac|paste|jq|yq|xargs)$/;

/** Applies the program's effect on variables and files, and returns what it prints. */
export function applyProgram(call: Invocation, shell: Shell): string {
  const { name, args, input } = call;
  const operands = args.filter((word) => !word.startsWith('-'));
  const read = input + operands.map((path) => shell.files.get(path) ?? '').join('');
  if (name === 'echo') return `${args.filter((word) => !/^-[neE]+$/.test(word)).join(' ')}\n`;
  if (name === 'printf' && args[0] !== '-v') return formatText(args, shell);
  if (name === 'printenv') return shell.get(args[0] ?? '')?.join(' ') ?? '';
  if (name === 'tee') for (const path of operands) shell.files.set(path, input);
  if (name === 'cat' || name === 'tee') return read;
  if (name === 'envsubst')
    return input.replaceAll(
      /\$\{?(\w+)\}?/g,
      (text, key: string) => shell.get(key)?.join(' ') ?? text,
    );
  if (/^(?:basename|dirname|realpath|readlink)$/.test(name))
    return shell.marks.cut(keepMarks(args.join('')));
  if (name === 'tr' && /^-[ds]*c/.test(args[0] ?? '')) return '';
  if (name === 'grep' && /^-\w*[cq]/.test(args[0] ?? '')) return '';
  if (name === 'jq' && /@(?:sh|uri|base64\b)|length/.test(args.join(' '))) return '';
  if (filters.test(name))
    return shell.marks.cut(read + (name === 'sed' ? keepMarks(args.join('')) : ''));
  applyBuiltin(call, operands, shell);
  return '';
}

function applyBuiltin(
  { name, args, input }: Invocation,
  operands: readonly string[],
  shell: Shell,
): void {
  // The name of a variable may have a subscript.
  const checkName = (text = ''): void => shell.marks.check(text, 'arithmetic', name);
  if (/^(?:printf|test|\[)$/.test(name) && args[0] === '-v') checkName(args[1]);
  if (name === 'read' || name === 'unset') checkName(operands.at(-1));
  if (name === 'printf') shell.set(args[1] ?? '', formatText(args.slice(2), shell));
  else if (name === 'let') shell.calculate(args.join(' '));
  else if (name === 'shift') shell.set('@', ...(shell.get('@') ?? []).slice(Number(args[0] ?? 1)));
  else if (name === 'set' && operands.some(isMarked)) shell.set('@', ...operands);
  else if (/^(?:read|mapfile|readarray)$/.test(name))
    for (const variable of [...operands, name === 'read' ? 'REPLY' : 'MAPFILE'])
      shell.set(variable, shell.marks.split(input) || '_');
  else if (/^(?:export|declare|typeset|local|readonly|env|sudo)$/.test(name))
    for (const word of operands) {
      const [, variable, value = ''] = /^([^=\s]+)=(.*)$/s.exec(word) ?? [];
      if (name !== 'env' && name !== 'sudo') checkName(variable ?? word);
      if (variable !== undefined) shell.set(variable, value);
    }
}

function formatText(args: readonly string[], { marks }: Shell): string {
  const [format = '', ...rest] = args[0] === '--' ? args.slice(1) : args;
  let text = '';
  for (let left = -1; left !== rest.length && (left < 0 || rest.length > 0);) {
    left = rest.length;
    text += format
      .replaceAll('\\n', '\n')
      .replaceAll(/%[-+ #\d.]*([a-zA-Z%])/g, (_, kind: string) => {
        if (kind === '%') return kind;
        const value = rest.shift() ?? '';
        if (kind === 'q') return marks.quote(value.replaceAll(/[^\w\ue000\ue001]/g, '\\$&'));
        return kind === 's' || kind === 'b' ? value : '0';
      });
  }
  return text;
}

/** `ssh` and its relatives have options that run commands, so a host must not turn into one. */
export function checkOptions({ name, args }: Invocation, script: string, { marks }: Shell): void {
  if (!/^(?:ssh|scp|sftp|rsync)$/.test(name)) return;
  const own = args.slice(0, args.includes('--') ? args.indexOf('--') : undefined);
  const end = own.findIndex((_, at) => script !== '' && args.slice(at).join(' ') === script);
  for (const word of end < 0 ? own : own.slice(0, end)) {
    const [first] = marks.list(word);
    if (first?.at === 0 && !/OPT|FLAG|ARG/.test(first.name))
      marks.check(marks.add(first), 'option', name);
    if (/^(?:-o)?\w+Command[= ]/i.test(word)) marks.check(word, 'bare', name);
  }
}

/** Source code for an interpreter other than a shell. */
export function checkSource(call: Invocation, { marks }: Shell): void {
  const source = findSource(call) ?? '';
  for (const mark of marks.list(source)) {
    const before = source.slice(source.lastIndexOf('\n', mark.at) + 1, mark.at);
    marks.judge(mark, { before, interpolates: /perl|ruby/.test(call.name) }, call.name);
  }
}

function findSource({ name, args, input }: Invocation): string | undefined {
  const follows = (option: RegExp, at: number): boolean => option.test(args[at - 1] ?? '');
  if (/^[gm]?awk$/.test(name))
    return args.find((word, at) => !word.startsWith('-') && !follows(/^-[vF]$/, at));
  if (!/^(?:python[\d.]*|node|perl|ruby)$/.test(name)) return undefined;
  if (args.length === 0 || args[0] === '-') return input;
  return args.find(
    (_, at) =>
      follows(/^(?:-[a-z]*[ceE]|-p|--eval)$/, at) &&
      args.slice(0, at).every((word) => word.startsWith('-')),
  );
}
