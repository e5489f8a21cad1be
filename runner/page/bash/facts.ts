// Reads from the syntax tree what a piece of shell code does with its shell.
import { parse } from 'unbash';
import type { ShellFacts } from '../../model/shell-facts.ts';
import { isLoader } from './assignments.ts';
import { listAnsweringCodes } from './exit-source.ts';
import { readsEnvironment } from './handed-code.ts';
import { listNodes } from './tree.ts';
import { readVariables } from './variables.ts';

export function readShellFacts(code: string): ShellFacts {
  const script = parse(code);
  const nodes = listNodes(script);
  const commands = nodes.filter((node) => node.type === 'Command');
  const lists = {
    ...readVariables(script),
    calls: [...new Set(commands.flatMap(({ name }) => name?.value ?? []))],
    functions: nodes.flatMap((node) => (node.type === 'Function' ? node.name.value : [])),
    answeringCodes: listAnsweringCodes(script),
    loaders: commands
      .filter(isLoader)
      .map(({ name, args }) => [name, ...args].map((each) => each?.text).join(' ')),
  };
  return {
    ...Object.fromEntries(Object.entries(lists).filter(([, list]) => list.length > 0)),
    ...(commands.some(readsEnvironment) && { readsEnvironment: true }),
  };
}

export function isValidShell(code: string): boolean {
  return (parse(code).errors ?? []).length === 0;
}

/**
 * Returns the definitions of the functions that the code may call, and of those that they may call in turn. A function
 * may also be an argument, as in `retry save`.
 */
export function listCalledFunctions(
  code: string,
  functions: ReadonlyMap<string, string>,
): readonly string[] {
  if (functions.size === 0) return [];
  const texts = new Set([code]);
  for (const text of texts)
    for (const node of listNodes(parse(text)))
      if (node.type === 'Word') texts.add(functions.get(node.value) ?? code);
  return [...texts].slice(1);
}
