// Answers questions about the tree that the shell parser makes of a step. Both `check` and the executor ask them.
import {
  type CommandNode,
  type PipelineNode,
  parse,
  type Redirection,
  type Statement,
  type SyntaxNode,
} from 'unbash';

/** `$(…)`, a command in backticks, `<(…)` or `>(…)`. */
export type Substitution = Extract<SyntaxNode, { readonly script: unknown }>;

type Code = Statement | Statement['command'];

/** Each command is asked about many times, and finding its children is most of that work. */
const knownChildren = new WeakMap<SyntaxNode, readonly SyntaxNode[]>();

export function listChildren(node: SyntaxNode): readonly SyntaxNode[] {
  const children = knownChildren.get(node) ?? findChildren(node);
  knownChildren.set(node, children);
  return children;
}

/** Returns the nodes directly below this one. The parser makes some on demand, and `toJSON` has them all. */
function findChildren(node: SyntaxNode): readonly SyntaxNode[] {
  const fields = 'toJSON' in node && typeof node.toJSON === 'function' ? node.toJSON() : node;
  const children: SyntaxNode[] = [];
  for (const field of Object.values(fields)) {
    const values = Array.isArray(field) ? field : [field];
    for (const value of values) if (isNode(value)) children.push(value);
  }
  return children;
}

function isNode(value: unknown): value is SyntaxNode {
  return value instanceof Object && 'type' in value;
}

/** Appends what is below the node to `found`, parents first. It leaves out each branch that is not wanted. */
function collectNodes(
  node: SyntaxNode,
  found: SyntaxNode[],
  isWanted: (child: SyntaxNode) => boolean,
): readonly SyntaxNode[] {
  for (const child of listChildren(node)) {
    if (!isWanted(child)) continue;
    found.push(child);
    collectNodes(child, found, isWanted);
  }
  return found;
}

/** Returns the node and everything below it. */
export function listNodes(node: SyntaxNode): readonly SyntaxNode[] {
  return collectNodes(node, [node], () => true);
}

/** Returns the parts of a command's own words and redirections, without its bodies and the scripts of substitutions. */
function listOwnNodes(node: SyntaxNode): readonly SyntaxNode[] {
  return collectNodes(node, [], ({ type }) => type !== 'CompoundList' && type !== 'Script');
}

/** Returns the substitutions that run when bash expands the command itself. */
export function listSubstitutions(node: CommandNode): readonly Substitution[] {
  if (node.type === 'Function') return [];
  return listOwnNodes(node).filter((each): each is Substitution => 'script' in each);
}

/** Returns the statements of a substitution, unless checks between them would change what it does. */
export function listWatchable({ script }: Substitution): readonly Statement[] {
  // With backslashes, the text in backticks is not what bash runs.
  if (script === undefined || script.source !== undefined) return [];
  // `$(<file)` prints its file only if it stands alone.
  const [first, second] = script.commands.map(({ command }) => command);
  const isFile =
    first?.type === 'Command' && first.name === undefined && first.redirects.length > 0;
  return isFile && second === undefined ? [] : script.commands;
}

/** Returns the substitution whose exit code a plain assignment takes, as in `NAME=$(…)`. */
export function findAssignedValue(node: CommandNode): Substitution | undefined {
  if (node.type !== 'Command' || node.name !== undefined) return undefined;
  return listSubstitutions(node).findLast(({ type }) => type !== 'ProcessSubstitution');
}

/** Returns the command's text with a plain word for each substitution, whose programs are not the command's own. */
export function hideSubstitutions(node: CommandNode, code: string): string {
  return listSubstitutions(node).reduce(
    (text, substitution) => text.replace(substitution.text, '_'),
    code.slice(node.pos, node.end),
  );
}

/** Returns the text of `eval '…'`, and its offset. */
export function findQuotedScript(
  node: CommandNode,
): { readonly code: string; readonly pos: number } | undefined {
  if (node.type !== 'Command' || nameCommand(node) !== 'eval') return undefined;
  const [argument, another] = node.args;
  const parts = argument?.type === 'Word' && another === undefined ? (argument.parts ?? []) : [];
  const [part] = parts;
  if (part?.type !== 'SingleQuoted' || parts.length > 1 || parse(part.value).errors?.length)
    return undefined;
  return { code: part.value, pos: part.pos + 1 };
}

/** Returns the commands of a pipeline. A single command is a pipeline too. */
export function listMembers(node: PipelineNode): readonly CommandNode[] {
  return node.type === 'Pipeline' ? node.commands : [node];
}

export function isNegated(node: PipelineNode): boolean {
  if (node.type !== 'Pipeline') return false;
  return node.prefixes.filter(({ type }) => type === 'Negation').length % 2 === 1;
}

/** Returns the name of a simple command. It is empty for a compound command and for a plain assignment. */
export function nameCommand(node: SyntaxNode | undefined): string {
  return node?.type === 'Command' ? (node.name?.value ?? '') : '';
}

/** Returns the name of a command, or of the last one in a group. */
export function findEnding(node: Statement['command'] | undefined): string {
  return node?.type === 'BraceGroup'
    ? findEnding(node.body.commands.at(-1)?.command)
    : nameCommand(node);
}

export function listRedirections(node: CommandNode): readonly Redirection[] {
  return node.type === 'Command' || node.type === 'Redirected' ? node.redirects : [];
}

/** Returns the command without the redirections that follow a compound command. */
export function withoutRedirections(
  node: CommandNode,
): Exclude<CommandNode, { type: 'Redirected' }> {
  return node.type === 'Redirected' ? node.command : node;
}

/**
 * Returns whether the first thing that this code does is to look at the result of the command before it. `?` stands for
 * `$?`, as in `code=$?` or `if [ $? = 1 ]`.
 */
export function beginsByReading(variable: '?' | 'PIPESTATUS', node: Code | undefined): boolean {
  if (node === undefined || node.type === 'Function') return false;
  const begins = (first: Code | undefined) => beginsByReading(variable, first);
  if (node.type === 'Statement') return begins(node.command);
  if (node.type === 'AndOr') return begins(node.commands[0]);
  if (node.type === 'Pipeline') return node.commands.some(begins);
  return (
    listOwnNodes(node).some((part) => expands(variable, part)) ||
    listSubstitutions(node).some(({ script }) => begins(script?.commands[0])) ||
    begins(findFirstStatement(node))
  );
}

function findFirstStatement(node: CommandNode): Statement | undefined {
  const inner = withoutRedirections(node);
  if (inner.type === 'If' || inner.type === 'While') return inner.clause.commands[0];
  return inner.type === 'BraceGroup' || inner.type === 'Subshell'
    ? inner.body.commands[0]
    : undefined;
}

/** Returns whether this part of a word is the value of the variable. */
export function expands(variable: string, part: SyntaxNode): boolean {
  if (part.type === 'SimpleExpansion') return part.text === `$${variable}`;
  if (part.type === 'ParameterExpansion') return part.parameter === variable;
  return part.type === 'ArithmeticWord' && part.value.split('[')[0] === variable;
}
