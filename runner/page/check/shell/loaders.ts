// Finds the commands that set variables which the page does not show.
import type { ShellCommand } from './commands.ts';

const loaders = new Set(['.', 'source', 'eval', 'getopts']);

/** `export $(xargs < settings.env)` takes the names, too, from elsewhere. */
export function isLoader({ words: [program, ...args] }: ShellCommand): boolean {
  if (loaders.has(program?.text ?? '')) return true;
  const isDeclaration = /^(?:export|declare|typeset|readonly)$/.test(program?.text ?? '');
  return isDeclaration && args.some(({ text }) => !/^(?:[-+]\w+$|\w+(?:$|\+?=|\[))/.test(text));
}
