// Finds the pipelines whose output is the output of a step, or the value of one of its variables.
import { type Command, type CommandNode, parse, type SyntaxNode, type Word } from 'unbash';
import { gap, type PrintedPipeline } from '../../model/printed-pipeline.ts';
import { listAssigned } from './assignments.ts';
import { findReader, listInputs, listWords } from './handed-code.ts';
import {
  listChildren,
  listMembers,
  listNodes,
  listRedirections,
  listSubstitutions,
  nameCommand,
} from './tree.ts';

type Pipelines = readonly PrintedPipeline[];
type Variables = ReadonlyMap<string, Pipelines>;

/** A part of a text. Unless the code spells it out, it is a gap, which these pipelines may fill. */
interface Piece {
  readonly text: string;
  readonly pipelines?: Pipelines;
}

export function listPrintedPipelines(code: string): Pipelines {
  const script = parse(code);
  return listPrinted(script, followVariables(script));
}

/** Returns, for each variable, the pipelines that give it its value. */
export function listAssignedPipelines(code: string): Variables {
  return followVariables(parse(code));
}

function followVariables(script: SyntaxNode): Variables {
  const variables = new Map<string, Pipelines>();
  for (const { name, word } of listNodes(script).flatMap(listAssigned)) {
    const found = word === undefined ? [] : placePipelines(splitWord(word, variables));
    // A variable that is added to itself again and again would double its list each time.
    variables.set(name, [...(variables.get(name) ?? []), ...found].slice(0, 50));
  }
  return variables;
}

function listPrinted(node: SyntaxNode, variables: Variables): Pipelines {
  if (node.type === 'Redirected')
    return sendsOutputAway(node) ? [] : listPrinted(node.command, variables);
  // Any other substitution is the value of a word.
  if ('script' in node) return [];
  if (node.type !== 'Pipeline' && node.type !== 'Command')
    return listChildren(node).flatMap((child) => listPrinted(child, variables));
  const members = listMembers(node);
  if (members.some(sendsOutputAway)) return [];
  // What the first commands print passes through the later ones.
  return members.flatMap((member, index) => {
    const later = members.slice(index + 1).map(describeCommand);
    return listSources(member, variables).map((source) => ({
      ...source,
      commands: [...source.commands, ...later],
    }));
  });
}

/** Returns where the output of one command comes from. */
function listSources(node: CommandNode, variables: Variables): Pipelines {
  if (node.type !== 'Command') return listPrinted(node, variables);
  if (/^(?:echo|printf)$/.test(nameCommand(node)))
    return placePipelines(splitOutput(node, variables));
  const found = findReader(node);
  const words = found?.reader === 'shell' ? found.words.map(({ value }) => value) : [];
  // In `ssh db-a 'vault read …'`, the last word is a script. Without quotes, the command stands in the words themselves.
  const last = words.at(-1) ?? '';
  const isScript = /\s/.test(last) && found?.words.at(-1)?.text !== last;
  if (isScript) return listPrintedPipelines(last);
  const inputs = found?.reader === 'shell' ? listInputs(node) : [];
  const own = { commands: [describeCommand(node)], before: '', after: '' };
  return [own, ...inputs.flatMap(listPrintedPipelines)];
}

/** Returns what `echo` or `printf` prints. */
function splitOutput(node: Command, variables: Variables): readonly Piece[] {
  const words = listWords(node)
    .slice(1)
    .filter(({ text }) => !/^-(?:[neE]+|-)$/.test(text))
    .map((word) => splitWord(word, variables));
  if (nameCommand(node) === 'echo')
    return words.flatMap((pieces, index) => (index === 0 ? pieces : [{ text: ' ' }, ...pieces]));
  const [format = [], ...args] = words;
  const filled = format.flatMap((piece) =>
    piece.text === gap
      ? [piece]
      : piece.text
          .split(/(%[-\d.]*[a-z])/)
          .flatMap((text, index) => (index % 2 === 0 ? [{ text }] : (args.shift() ?? []))),
  );
  // `printf` repeats its format for the other arguments, so each of them may begin a line.
  return [...filled, ...args.flatMap((pieces) => [{ text: '\n' }, ...pieces])];
}

function splitWord({ parts, value }: Word, variables: Variables): readonly Piece[] {
  if (parts === undefined) return [{ text: value }];
  return parts
    .flatMap((part): readonly SyntaxNode[] => (part.type === 'DoubleQuoted' ? part.parts : [part]))
    .map((part) => {
      if (part.type === 'Literal' || part.type === 'SingleQuoted') return { text: part.value };
      return { text: gap, pipelines: listExpanded(part, variables) };
    });
}

function listExpanded(node: SyntaxNode, variables: Variables): Pipelines {
  if ('script' in node) return node.script ? listPrinted(node.script, variables) : [];
  if (node.type === 'SimpleExpansion') return variables.get(node.text.slice(1)) ?? [];
  // `${#NAME}` is only a length.
  const isValue = node.type === 'ParameterExpansion' && !node.text.startsWith('${#');
  const own = isValue ? (variables.get(node.parameter) ?? []) : [];
  return [...own, ...listChildren(node).flatMap((child) => listExpanded(child, variables))];
}

/** Returns the pipelines of all pieces, each with the text around it. */
function placePipelines(pieces: readonly Piece[]): Pipelines {
  const texts = pieces.map(({ text }) => text.replaceAll('\\n', '\n').replaceAll('\\t', '\t'));
  return pieces.flatMap(({ pipelines = [] }, index) =>
    pipelines.map(({ commands, before, after }) => ({
      commands,
      before: texts.slice(0, index).join('') + before,
      after: after + texts.slice(index + 1).join(''),
    })),
  );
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
