// Finds the pipelines whose output is the output of a step.
import { type CommandNode, parse, type SyntaxNode } from 'unbash';
import { findReader, listInputs, listWords } from './handed-code.ts';
import {
  listChildren,
  listMembers,
  listRedirections,
  listSubstitutions,
  nameCommand,
} from './tree.ts';

/** Returns the commands of each such pipeline, with their words joined and without their quotes. */
export function listPrintedPipelines(code: string): readonly (readonly string[])[] {
  return listPrinted(parse(code));
}

function listPrinted(node: SyntaxNode): readonly (readonly string[])[] {
  if (node.type === 'Redirected') return sendsOutputAway(node) ? [] : listPrinted(node.command);
  // Any other substitution is the value of a word.
  if ('script' in node) return [];
  if (node.type !== 'Pipeline' && node.type !== 'Command')
    return listChildren(node).flatMap(listPrinted);
  const members = listMembers(node);
  if (members.some(sendsOutputAway)) return [];
  // What the first commands print passes through the later ones.
  return members.flatMap((member, index) => {
    const later = members.slice(index + 1).map(describeCommand);
    return listSources(member).map((source) => [...source, ...later]);
  });
}

/** Returns where the output of one command comes from. */
function listSources(node: CommandNode): readonly (readonly string[])[] {
  if (node.type !== 'Command') return listPrinted(node);
  if (/^(?:echo|printf)$/.test(nameCommand(node)))
    return listSubstitutions(node).flatMap(({ script }) => (script ? listPrinted(script) : []));
  const found = findReader(node);
  const words = found?.reader === 'shell' ? found.words.map(({ value }) => value) : [];
  // In `ssh db-a 'vault read …'`, the last word is a script. Without quotes, the command stands in the words themselves.
  const last = words.at(-1) ?? '';
  const isScript = /\s/.test(last) && found?.words.at(-1)?.text !== last;
  if (isScript) return listPrintedPipelines(last);
  const inputs = found?.reader === 'shell' ? listInputs(node) : [];
  return [[describeCommand(node)], ...inputs.flatMap(listPrintedPipelines)];
}

/** What a substitution prints is only an argument, so its programs are left out. */
function describeCommand(node: CommandNode): string {
  const words = listWords(node).map(({ value }) => value);
  return listSubstitutions(node).reduce((all, { text }) => all.replace(text, '_'), words.join(' '));
}

/** `>&2` does not count, because standard error is shown too. */
function sendsOutputAway(node: CommandNode): boolean {
  return listRedirections(node).some(({ operator, descriptor }) => {
    const isOutput =
      descriptor === undefined || (descriptor.type === 'FileDescriptor' && descriptor.value === 1);
    return isOutput && /^(?:&?>>?|>\|)$/.test(operator);
  });
}
