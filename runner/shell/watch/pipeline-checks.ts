// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are bash, where ${…} is an expansion
// Chooses the checks that stand before and after one pipeline. It is pure.
import type { Command, CommandArgument, PipelineNode } from 'unbash';
import {
  findQuotedScript,
  isNegated,
  listMembers,
  listNodes,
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
} from './calls.ts';
import { handledAs } from './context.ts';
import { accepts } from './exit-rule.ts';
import { type MemberChecks, planMember, type StepFacts } from './member-checks.ts';
import { type CodePosition, isInert } from './place.ts';
import { unknownMember, writeMembers } from './writer-checks.ts';

export interface PipelineChecks {
  /** Absent if the command needs none. */
  readonly before: string | undefined;
  readonly after: string;
  /** One for each command of the pipeline. */
  readonly members: readonly MemberChecks[];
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
  // No check stands before a command that reads `$PIPESTATUS`, so this one has to stop a writer in its place.
  const names = writeMembers(listMembers(node)) + (position.keepsStatus ? `,${unknownMember}` : '');
  const before = writeCall(
    'before',
    writeContexts(members.at(-1)?.inside ?? []),
    Number(needsMark),
    names,
  );
  const after = writeCall('after', facts.line, consequence, ...rules, pipeStatus);

  if (isNegated(node)) {
    const result = writeChoice(contexts, ({ tolerance }) =>
      tolerance === 'none' ? accepts.nothing : accepts.anything,
    );
    const words = [facts.line, consequence, ...rules, `${result}:`, pipeStatus];
    return { before, after: writeCall('negation', ...words), members };
  }
  if (!needsMark && !position.keepsStatus && isInert(node))
    return { before: undefined, after, members };
  if (node.type !== 'Command') return { before, after, members };
  return { before, after, members, ...planBuiltin(node, before, { contexts, rule }, facts) };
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
