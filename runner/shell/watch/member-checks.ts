// Chooses the rule for one command of a pipeline, and the checks in its own process. It is pure.
import type { CommandNode, PipelineNode } from 'unbash';
import {
  beginsByReading,
  findQuotedScript,
  listMembers,
  listRedirections,
  listSubstitutions,
  nameCommand,
} from '../../page/bash/tree.ts';
import { type Contexts, writeCall, writeContexts, writeRule } from './calls.ts';
import { atLeast, type Context, discarded, notLast } from './context.ts';
import {
  describeCommand,
  describeSubstitution,
  looksAtMessages,
  type Traits,
} from './exit-rule.ts';
import type { CodePosition } from './place.ts';

export interface StepFacts {
  /** The line of the page in which the code begins. */
  readonly line: number;
  /** The step may end with a code other than 0, so the judge must get every code of its last pipeline. */
  readonly acceptsFailure: boolean;
  /** The step has a table, for which the "no" of a program such as `grep` is an answer in any place. */
  readonly hasTable: boolean;
}

interface Braces {
  readonly opening: string;
  readonly closing: string;
}

export interface MemberChecks {
  readonly command: CommandNode;
  /** The contexts of the code inside it. */
  readonly inside: Contexts;
  readonly rule: string;
  readonly ruleWithPipefail: string;
  readonly looksAtMessages: boolean;
  /** The text around it, if its own process needs checks. */
  readonly braces: Braces | undefined;
}

export function planMember(
  node: PipelineNode,
  index: number,
  { contexts, keepsStatus }: CodePosition,
  facts: StepFacts,
): MemberChecks {
  const commands = listMembers(node);
  const command = commands[index] as CommandNode;
  const described = describeCommand(command, findQuotedScript(command) !== undefined);
  const traits = index === 0 ? described : { ...described, inheritsInput: false };
  const isWriter = index < commands.length - 1;
  const feedsQuestion = isWriter && describeCommand(commands.at(-1) as CommandNode).isQuestion;

  const isForJudge = ({ consequence }: Context) => facts.acceptsFailure && consequence === 'end';
  const placeWriter = (context: Context, hasPipefail: boolean): Context => {
    if (keepsStatus || isForJudge(context)) return notLast(context);
    return atLeast(discarded(context, feedsQuestion), hasPipefail ? context.tolerance : 'none');
  };
  const place = (context: Context, hasPipefail: boolean): Context => {
    const placed = isWriter ? placeWriter(context, hasPipefail) : context;
    const mayAsk = facts.hasTable && traits.isQuestion && !isForJudge(context);
    return mayAsk ? atLeast(placed, 'asked') : placed;
  };
  const inside = contexts.map((context) => place(context, false));
  const withPipefail = contexts.map((context) => place(context, true));

  const writeOwnChecks = (): Braces => {
    // The judge gets the exit code of a function in the last pipeline, as it gets that of a program.
    const callees = [false, true].map((hasPipefail) =>
      writeContexts(contexts.map((each) => (isForJudge(each) ? each : place(each, hasPipefail)))),
    );
    const name = /^[\w.:-]+$/.test(nameCommand(command)) ? nameCommand(command) : '-';
    return {
      opening: `{ ${writeCall('before_member', ...callees, Number(isWriter), name)}; `,
      closing: `; ${writeCall('vouch', command.pos, writeRule(traits, inside))}; }`,
    };
  };
  const hasOwnChecks =
    commands.length > 1 &&
    !keepsStatus &&
    needsOwnChecks(traits, inside, isWriter) &&
    mayEnclose(node, index);
  const seenByParent: Traits = {
    ...traits,
    // The checks that have run in the parent say nothing about a compound command before a pipe.
    ...(traits.kind === 'compound' && isWriter && { kind: 'program' }),
    ...(hasOwnChecks && { subshell: command.pos }),
  };
  return {
    command,
    inside,
    rule: writeRule(seenByParent, inside),
    ruleWithPipefail: writeRule(seenByParent, withPipefail),
    looksAtMessages:
      inside.some((context) => looksAtMessages(traits, context)) ||
      listSubstitutions(command).some((each) => describeSubstitution(each).ambiguous.length > 0),
    braces: hasOwnChecks ? writeOwnChecks() : encloseWriter(node, index),
  };
}

/** Returns the braces for a command before a pipe whose exit code needs no check in its own process. */
function encloseWriter(node: PipelineNode, index: number): Braces | undefined {
  const [command, next] = listMembers(node).slice(index);
  if (command === undefined || next === undefined) return undefined;
  const isCompound = command.type !== 'Command' && mayEnclose(node, index);
  const opening = isCompound ? `{ ${writeCall('become_writer')}; ` : '{ ';
  // In a substitution, bash 5.2 drops the first semicolon after a here-document, wherever that is. So one follows it.
  if (listRedirections(command).some(({ type }) => type === 'HereDoc'))
    return { opening, closing: `; ${writeCall('follow_stop')}; }` };
  return isCompound ? { opening, closing: '; }' } : undefined;
}

/** Only a member's own process can tell that its reader has gone, or that checks inside it have accepted its exit code. */
function needsOwnChecks(traits: Traits, contexts: Contexts, isWriter: boolean): boolean {
  if (traits.kind === 'compound') return true;
  const isAsked = ({ tolerance }: Context) => tolerance === 'asked' || tolerance === 'unseen';
  if (!isWriter) return !traits.isQuestion && contexts.some(isAsked);
  return contexts.some(({ tolerance, purpose }) => tolerance !== 'waived' && purpose !== 'change');
}

/** Returns whether the member does the same in braces, after a check. */
function mayEnclose(node: PipelineNode, index: number): boolean {
  const command = listMembers(node)[index] as CommandNode;
  // `|&` takes effect after the command's own redirections, but before those inside braces.
  const isMerged = node.type === 'Pipeline' && node.operators[index] === '|&';
  if (isMerged && listRedirections(command).length > 0) return false;
  // In braces, these would not know the jobs and the traps of the shell.
  return !/^(?:jobs|trap)$/.test(nameCommand(command)) && !beginsByReading('PIPESTATUS', node);
}
