// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are bash, where ${…} is an expansion
// Chooses the checks that stand before and after one pipeline. It is pure.
import {
  type Command,
  type CommandArgument,
  type CommandNode,
  type PipelineNode,
  parse,
} from 'unbash';
import {
  findAssignedValue,
  isNegated,
  listMembers,
  listNodes,
  listRedirections,
  listSubstitutions,
  nameCommand,
} from '../../page/bash/tree.ts';
import {
  type Contexts,
  pipeStatus,
  writeCall,
  writeChoice,
  writeContexts,
  writeFlag,
  writeRule,
} from './calls.ts';
import { atLeast, type Context, discarded, handledAs, tolerates } from './context.ts';
import { accepts, chooseAccepted, describeCommand, type Traits } from './exit-rule.ts';
import { hideMessages } from './redirections.ts';

export interface StepFacts {
  /** The line of the page in which the code begins. */
  readonly line: number;
  /** The step may end with a code other than 0, so the judge must get every code of its last pipeline. */
  readonly acceptsFailure: boolean;
  /** The step has a table, for which the "no" of a program such as `grep` is an answer in any place. */
  readonly hasTable: boolean;
}

export interface PipelineChecks {
  /** Absent if the command needs none. */
  readonly before: string | undefined;
  readonly after: string;
  /** For each command of the pipeline, the contexts of the code inside it. */
  readonly inside: readonly Contexts[];
}

interface Member {
  readonly traits: Traits;
  readonly isInSubshell: boolean;
  readonly hidesMessages: (context: Context) => boolean;
  /** Returns the context by which its exit code is judged. */
  readonly place: (context: Context, hasPipelineFailed: boolean) => Context;
}

export function planChecks(
  node: PipelineNode,
  code: string,
  contexts: Contexts,
  facts: StepFacts,
): PipelineChecks {
  const members = listMembers(node).map((_, index) => describeMember(node, index, code, facts));
  const own = isNegated(node) ? contexts.map((each) => handledAs(each, 'negated')) : contexts;
  const writeRules = (hasFailed: boolean): string =>
    members.map((member) => writeMemberRule(member, own, hasFailed)).join();
  const [ifPassed, ifFailed] = [writeRules(false), writeRules(true)];

  // A function does not know its place in the pipeline, so it gets the most lenient one. Its exit code is judged here.
  const callee = own.map((context) => ({
    ...members.reduce((most, { place }) => atLeast(most, place(context, true).tolerance), context),
    hidesMessages: members.some(({ hidesMessages }) => hidesMessages(context)),
  }));
  const needsMark =
    listMembers(node).some((member) => listSubstitutions(member).length > 0) ||
    [accepts.quietNo, accepts.quietCode].some((letter) => (ifPassed + ifFailed).includes(letter));
  const isLast = writeFlag(contexts, (context) => context.isLast);
  const checks = {
    before: writeCall('before', writeContexts(callee), Number(needsMark)),
    after: writeCall('after', facts.line, isLast, ifPassed, ifFailed, pipeStatus),
    inside: members.map(({ place }) => own.map((context) => place(context, true))),
  };

  if (isNegated(node)) {
    const answer = writeChoice(contexts, ({ tolerance }) =>
      tolerance === 'none' ? accepts.nothing : accepts.anything,
    );
    const after = writeCall('negation', facts.line, isLast, ifFailed, `${answer}:`, pipeStatus);
    return { ...checks, after };
  }
  if (!needsMark && isInert(node)) return { ...checks, before: undefined };
  if (node.type !== 'Command') return checks;
  return { ...checks, ...planBuiltin(node, checks.before, { contexts, rule: ifFailed }, facts) };
}

/** Returns whether the command calls no function and changes nothing outside the shell. A loop may run it very often. */
function isInert(node: PipelineNode): boolean {
  if (node.type === 'TestCommand' || node.type === 'ArithmeticCommand') return true;
  const isBuiltin = /^(?:|\[|test|:|true|echo|printf|read|local|shift|break|continue)$/;
  return (
    node.type === 'Command' && node.redirects.length === 0 && isBuiltin.test(nameCommand(node))
  );
}

function describeMember(node: PipelineNode, index: number, code: string, facts: StepFacts): Member {
  const commands = listMembers(node);
  const command = commands[index] as CommandNode;
  const traits = describeCommand(command, code, findQuotedScript(command) !== undefined);
  const isAssignment = findAssignedValue(command) !== undefined;
  const isMerged = node.type === 'Pipeline' && node.operators[index] === '|&';

  const placeLast = (context: Context): Context => {
    const isAsked = facts.hasTable && traits.answers.length > 0 && !context.isLast;
    return isAsked || (isAssignment && context.onlyReads) ? atLeast(context, 'no') : context;
  };
  const placeBeforePipe = (context: Context, hasPipelineFailed: boolean): Context => {
    const isSeen = hasPipelineFailed && tolerates(context, 'handled');
    const isForJudge = facts.acceptsFailure && context.isLast;
    if (isSeen || isForJudge) return { ...context, isLast: false };
    const feedsQuestion = describeCommand(commands.at(-1) as CommandNode, code).answers.length > 0;
    return placeLast(discarded(context, feedsQuestion));
  };
  return {
    traits,
    isInSubshell: commands.length > 1 || isAssignment,
    hidesMessages: (context) =>
      isMerged || hideMessages(listRedirections(command), context.hidesMessages),
    place: index === commands.length - 1 ? placeLast : placeBeforePipe,
  };
}

function writeMemberRule(member: Member, contexts: Contexts, hasPipelineFailed: boolean): string {
  const accepted = writeChoice(contexts, (context) => {
    const placed = member.place(context, hasPipelineFailed);
    const hidesMessages = member.hidesMessages(context);
    return chooseAccepted(member.traits, { ...placed, hidesMessages }, member.isInSubshell);
  });
  return writeRule(accepted, member.traits);
}

/** `wait` and `eval` discard the exit codes of other commands, so they need more than the usual checks. */
function planBuiltin(
  node: Command,
  before: string,
  { contexts, rule }: { readonly contexts: Contexts; readonly rule: string },
  { line }: StepFacts,
): Partial<PipelineChecks> {
  const isLast = writeFlag(contexts, (context) => context.isLast);
  const isPrefixed = /^(?:builtin|command)$/.test(nameCommand(node));
  const name = isPrefixed ? node.args[0]?.text : nameCommand(node);
  if (name === 'eval' && findQuotedScript(node) === undefined) {
    const isStrict = writeFlag(contexts, ({ tolerance }) => tolerance === 'none');
    const trapOfPage = '"${__rb_check:+$(builtin trap -p ERR)}"';
    return { before: `${before}; ${writeCall('begin_eval', line, isLast, isStrict, trapOfPage)}` };
  }
  if (nameCommand(node) !== 'wait') return {};
  const isWatched = writeFlag(contexts, ({ tolerance }) => tolerance !== 'waived');
  if (node.args.length === 0)
    return { before: `${before}; ${writeCall('before_wait', isWatched)}` };
  const jobs = ['"${__rb_check:+$_}"', ...node.args.map(repeatArgument)];
  return { after: writeCall('after_wait', line, isLast, rule, isWatched, ...jobs) };
}

/** Returns the argument if it can be expanded again without any effect. `all` stands for jobs that cannot be told. */
function repeatArgument(argument: CommandArgument): string {
  const nodes = listNodes(argument);
  if (nodes.some((node) => 'script' in node)) return 'all';
  const isPlain = nodes.every((node) => {
    if (node.type !== 'ParameterExpansion')
      return /^(?:Word|Literal|DoubleQuoted|SimpleExpansion|Glob)$/.test(node.type);
    return node.operation === undefined && /^[@*]?$/.test(node.index?.text ?? '');
  });
  return isPlain ? argument.text : '';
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
