// Finds the quoted text that is code after all, because a command hands it to another shell or to an interpreter.
import type { Command, CommandNode, Word } from 'unbash';
import { listRedirections } from './tree.ts';

export type Reader = 'shell' | 'interpreter';

const shells =
  /^(?:(?:ba|da|z|k|a|s|p[ds]|clu)?sh|alias|ansible|envsubst|eval|flock|parallel|runuser|script|su|trap|watch)$/;
const interpreters = /^(?:[gm]?awk|[jy]q|node|perl|php|python[\d.]*|ruby)$/;

/** Matches `os.environ["NAME"]`, `process.env.NAME`, `ENVIRON["NAME"]`, `$ENV{NAME}` and jq's `env.NAME`. */
const environmentRead =
  /\b(?:environ(?:\.get)?|getenv|env|ENV|ENVIRON)\s*[.[({]\s*["']?([A-Za-z_]\w*)/g;

/** Returns the variables that a program in another language asks its environment for. We have no parser for those. */
export function listEnvironmentReads(program: string): readonly string[] {
  return [...program.matchAll(environmentRead)].map(([, name = '']) => name);
}

/**
 * Returns who reads the texts of a command as code, and the words that follow that reader. It may stand behind any
 * wrapper, as in `retry 3 sh -c …`, because it does less harm to count a variable too many than to miss one.
 */
export function findReader(node: CommandNode): { reader: Reader; words: Word[] } | undefined {
  const words = listWords(node);
  for (const [index, { text, value }] of words.entries()) {
    const name = (index === 0 ? value : text).replace(/^[\w./-]*\//, '');
    const rest = words.slice(index + 1);
    if (shells.test(name)) return { reader: 'shell', words: rest };
    if (interpreters.test(name)) return { reader: 'interpreter', words: rest };
  }
  return undefined;
}

export function listWords(node: CommandNode): readonly Word[] {
  if (node.type !== 'Command' || node.name === undefined) return [];
  return [node.name, ...node.args.filter((each) => each.type === 'Word')];
}

/** Returns the here-documents and here-strings of a command. */
export function listInputs(node: CommandNode): readonly string[] {
  return listRedirections(node).flatMap((each) => {
    if (each.type === 'HereDoc') return each.body.text;
    return each.type === 'HereString' ? (each.target?.value ?? []) : [];
  });
}

/** Returns whether the command runs a team's own file, such as `./deploy.sh` or `bash bin/check`, or prints its environment. */
export function readsEnvironment(node: Command): boolean {
  const [program = '', ...args] = listWords(node).map(({ value }) => value);
  if (/^(?:\.{1,2}|~)\/|\.(?:sh|py)$|^(?:make|envsubst|printenv)$/.test(program)) return true;
  if (!/^(?:(?:ba|z)?sh|python3?|node|source|\.)$/.test(program)) return false;
  const operand = args.find((text) => text === '-' || !text.startsWith('-'));
  const isInline = args
    .slice(0, args.indexOf(operand ?? ''))
    .some((text) => /^-\w*[cs]$/.test(text));
  return operand !== undefined && operand !== '-' && !isInline && !/[\s(]/.test(operand);
}
