// Works out what a command's place in its list or chain says about its failure. All functions are pure.
import type { AndOr, Command, CommandNode, PipelineNode, Statement } from 'unbash';
import { beginsByReading, listRedirections, nameCommand } from '../../page/bash/tree.ts';
import type { Contexts } from './calls.ts';
import { atLeast, beforeAnd, beforeOthers, type Context, handledAs } from './context.ts';
import { hideMessages } from './redirections.ts';

/** Where some code stands. */
export interface CodePosition {
  readonly contexts: Contexts;
  /** The command that runs next reads `$PIPESTATUS`, which a check would overwrite. */
  readonly keepsStatus: boolean;
  /** It ends a job. `kill $!` must reach the same process as in a terminal. */
  readonly endsJob?: boolean;
}

export function change(place: CodePosition, derive: (context: Context) => Context): CodePosition {
  return { ...place, contexts: place.contexts.map(derive) };
}

/** Returns whether bash may run this program in the process of the job itself, which any check after it would prevent. */
export function takesPlaceOfJob(node: PipelineNode, { endsJob }: CodePosition): node is Command {
  return endsJob === true && node.type === 'Command' && !/^(?:wait|eval)$/.test(nameCommand(node));
}

/** Returns the place of each statement in a list. */
export function placeStatements(
  statements: readonly Statement[],
  place: CodePosition,
): readonly CodePosition[] {
  let rest = place;
  let isWaived = false;
  return statements.map((statement, index) => {
    const given = isWaived ? change(rest, (context) => atLeast(context, 'waived')) : rest;
    const errexit = readErrexit(statement);
    if (errexit !== undefined) isWaived = errexit === 'off';
    const { command } = statement;
    if (command.type === 'Command' && nameCommand(command) === 'exec')
      rest = redirect(rest, command);
    const next = statements[index + 1];
    return next === undefined ? given : placeBefore(next, given);
  });
}

/** Returns the place of the statement before `next`. A look at `$?` handles its failure. */
function placeBefore(next: Statement, place: CodePosition): CodePosition {
  const keepsStatus = beginsByReading('PIPESTATUS', next);
  const isHandled = keepsStatus || beginsByReading('?', next);
  const derive = (context: Context) =>
    isHandled ? handledAs(context, 'handled') : beforeOthers(context);
  return { ...change(place, derive), keepsStatus, endsJob: false };
}

/** Returns the context of one operand of a chain such as `a && b || c`. */
export function inChain({ commands, operators }: AndOr, index: number, context: Context): Context {
  const ending = findEnding(commands.at(-1));
  if (operators.includes('||', index)) {
    const isWaived = operators.at(-1) === '||' && (ending === 'true' || ending === ':');
    return handledAs(
      context,
      isWaived && commands.at(-1)?.type === 'Command' ? 'waived' : 'handled',
    );
  }
  if (index === operators.length) return context;
  // Such a chain is the condition for leaving, as in a loop that retries with `connect && break`.
  if (ending === 'break') return handledAs(context, 'retried');
  if (/^(?:continue|return|exit)$/.test(ending)) return handledAs(context, 'handled');
  return beforeAnd(context);
}

/** Returns the name of a command, or of the last one in a group. */
function findEnding(node: Statement['command'] | undefined): string {
  return node?.type === 'BraceGroup'
    ? findEnding(node.body.commands.at(-1)?.command)
    : nameCommand(node);
}

/** Returns the place of the code to which the command's redirections apply. */
export function redirect(place: CodePosition, node: CommandNode): CodePosition {
  return change(place, (context) => ({
    ...context,
    hidesMessages: hideMessages(listRedirections(node), context.hidesMessages),
  }));
}

/** With `set +e`, a writer says that the commands below it may fail, until `set -e`. */
function readErrexit({ command }: Statement): 'on' | 'off' | undefined {
  if (command.type !== 'Command' || nameCommand(command) !== 'set') return undefined;
  const options = command.args.map(({ text }) => text).join(' ');
  // This matches `+e`, `-euo pipefail` and `+o errexit`.
  const [, sign] = /(?:^| )([-+])(?:[a-zA-Z]*e|[a-zA-Z]*o errexit)/.exec(options) ?? [];
  if (sign === undefined) return undefined;
  return sign === '+' ? 'off' : 'on';
}
