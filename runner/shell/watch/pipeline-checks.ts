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
  beginsByReading,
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
  writeConsequence,
  writeContexts,
  writeFlag,
  writeRule,
} from './calls.ts';
import { atLeast, type Context, discarded, handledAs, notLast } from './context.ts';
import {
  accepts,
  describeCommand,
  describeSubstitution,
  looksAtMessages,
  type Traits,
} from './exit-rule.ts';
import { type CodePosition, isInert } from './place.ts';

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
  /** One for each command of the pipeline. */
  readonly members: readonly MemberChecks[];
}

export interface MemberChecks {
  /** The contexts of the code inside it. */
  readonly inside: Contexts;
  /** The checks in its own process, if it needs any. */
  readonly own?: { readonly before: string; readonly after: string };
}

interface Member extends MemberChecks {
  readonly rule: string;
  readonly ruleWithPipefail: string;
  readonly looksAtMessages: boolean;
}

export function planChecks(
  node: PipelineNode,
  position: CodePosition,
  facts: StepFacts,
): PipelineChecks {
  const { contexts } = position;
  const tested = isNegated(node) ? contexts.map((each) => handledAs(each, 'negated')) : contexts;
  const members = listMembers(node).map((_, index) =>
    planMember(node, index, { ...position, contexts: tested }, facts),
  );
  const rule = members.map((member) => member.rule).join();
  const rules = [rule, members.map((member) => member.ruleWithPipefail).join()];
  const consequence = writeConsequence(contexts);
  const needsMark = members.some((member) => member.looksAtMessages);
  const before = writeCall(
    'before',
    writeContexts(members.at(-1)?.inside ?? []),
    Number(needsMark),
  );
  const after = writeCall('after', facts.line, consequence, ...rules, pipeStatus);

  if (isNegated(node)) {
    const result = writeChoice(contexts, ({ tolerance }) =>
      tolerance === 'none' ? accepts.nothing : accepts.anything,
    );
    const words = [facts.line, consequence, ...rules, `${result}:`, pipeStatus];
    return { before, after: writeCall('negation', ...words), members };
  }
  if (!needsMark && isInert(node)) return { before: undefined, after, members };
  if (node.type !== 'Command') return { before, after, members };
  return { before, after, members, ...planBuiltin(node, before, { contexts, rule }, facts) };
}

function planMember(
  node: PipelineNode,
  index: number,
  { contexts, keepsStatus }: CodePosition,
  facts: StepFacts,
): Member {
  const commands = listMembers(node);
  const command = commands[index] as CommandNode;
  const described = describeCommand(command, findQuotedScript(command) !== undefined);
  const traits = index === 0 ? described : { ...described, inheritsInput: false };
  const isWriter = index < commands.length - 1;
  const feedsQuestion = isWriter && describeCommand(commands.at(-1) as CommandNode).isQuestion;

  const place = (context: Context, hasPipefail: boolean): Context => {
    const isForJudge = facts.acceptsFailure && context.consequence === 'end';
    if (isForJudge) return isWriter ? notLast(context) : context;
    if (isWriter && keepsStatus) return notLast(context);
    const unseen = isWriter ? discarded(context, feedsQuestion) : context;
    const seen = hasPipefail ? atLeast(unseen, context.tolerance) : unseen;
    return facts.hasTable && traits.isQuestion ? atLeast(seen, 'asked') : seen;
  };
  const inside = contexts.map((context) => place(context, false));
  const withPipefail = contexts.map((context) => place(context, true));
  const hasOwnChecks =
    commands.length > 1 &&
    !keepsStatus &&
    mayEnclose(node, index) &&
    needsOwnChecks(traits, inside, isWriter);
  // The checks that have run in this process say nothing about a compound command before a pipe.
  const kind = traits.kind === 'compound' && isWriter ? 'program' : traits.kind;
  const fromOutside = hasOwnChecks
    ? { ...traits, kind, subshell: command.pos }
    : { ...traits, kind };
  const member = {
    inside,
    rule: writeRule(fromOutside, inside),
    ruleWithPipefail: writeRule(fromOutside, withPipefail),
    looksAtMessages:
      inside.some((context) => looksAtMessages(traits, context)) ||
      listSubstitutions(command).some((each) => describeSubstitution(each).ambiguous.length > 0),
  };
  if (!hasOwnChecks) return member;
  // The judge gets the exit code of a function in the last pipeline, as it gets that of a program.
  const callee = contexts.map((context, at) =>
    facts.acceptsFailure && context.consequence === 'end' ? context : (inside[at] ?? context),
  );
  const name = /^[\w.:-]+$/.test(nameCommand(command)) ? nameCommand(command) : '-';
  const words = [writeContexts(callee), writeContexts(withPipefail), Number(isWriter), name];
  const own = {
    before: writeCall('before_member', ...words),
    after: writeCall('vouch', command.pos, writeRule(traits, inside)),
  };
  return { ...member, own };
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

/** `wait` and `eval` discard the exit codes of other commands, so they need more than the usual checks. */
function planBuiltin(
  node: Command,
  before: string,
  { contexts, rule }: { readonly contexts: Contexts; readonly rule: string },
  { line }: StepFacts,
): Partial<PipelineChecks> {
  const consequence = writeConsequence(contexts);
  const isPrefixed = /^(?:builtin|command)$/.test(nameCommand(node));
  const name = isPrefixed ? node.args[0]?.text : nameCommand(node);
  if (name === 'eval' && findQuotedScript(node) === undefined) {
    const isStrict = writeFlag(
      contexts,
      (each) => each.tolerance === 'none' && each.consequence !== 'retry',
    );
    const trapOfPage = '"${__rb_check:+$(builtin trap -p ERR)}"';
    return {
      before: `${before}; ${writeCall('begin_eval', line, consequence, isStrict, trapOfPage)}`,
    };
  }
  if (nameCommand(node) !== 'wait') return {};
  const isWatched = writeFlag(contexts, ({ tolerance }) => tolerance !== 'waived');
  if (node.args.length === 0)
    return { before: `${before}; ${writeCall('before_wait', isWatched)}` };
  const jobs = ['"${__rb_check:+$_}"', ...node.args.map(repeatArgument)];
  return { after: writeCall('after_wait', line, consequence, rule, isWatched, ...jobs) };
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
