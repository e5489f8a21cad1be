// Turns steps into scripts for ShellCheck, and its comments into findings in the page.
import { allSteps, includeUndos } from '../../../model/outline.ts';
import { placeholdersOf } from '../../../model/placeholders.ts';
import type { Runbook, Step } from '../../../model/runbook.ts';
import { namesSetBy, variablesUsedBy } from '../../../model/step-variables.ts';
import { codeSpan, type Violation } from '../rule.ts';
import { readStateUse } from '../shell/state-use.ts';

export interface ShellCheckComment {
  readonly line: number;
  readonly column: number;
  readonly endLine: number;
  readonly endColumn: number;
  readonly code: number;
  readonly message: string;
}

export type ShellCheckComments = ReadonlyMap<Step, readonly ShellCheckComment[]>;

/** Sourced files are on other hosts, and which shell expands a variable is the subject of `check/second-shell`. */
export const excludedCodes = ['SC1090', 'SC1091', 'SC2016', 'SC2029', 'SC2087'];

const unusedCode = 2034;
const unassignedCodes = [2153, 2154];
const unquotedCodes = [2086, 2206];

export function listShellSteps(runbook: Runbook): readonly Step[] {
  if ((runbook.runbook ?? runbook.fixture ?? runbook.scenario) === undefined) return [];
  return includeUndos(allSteps(runbook)).filter(
    ({ language, skipReason, isByHand }) =>
      language === 'shell' && skipReason === undefined && !isByHand,
  );
}

export function* placeComments(
  runbook: Runbook,
  lines: readonly string[],
  comments: ShellCheckComments,
): Iterable<Violation> {
  const steps = listShellSteps(runbook).filter((step) => comments.get(step)?.length);
  if (steps.length === 0) return;
  const isExplained = explainByPage(runbook);
  for (const step of steps) {
    for (const { line, column, endLine, endColumn, code, message } of comments.get(step) ?? []) {
      const at = {
        start: findOffset(step, line, column),
        end: findOffset(step, endLine, endColumn),
      };
      const [name = ''] = /\w+/.exec(step.code.slice(at.start, at.end)) ?? [];
      if (isExplained(code, name)) continue;
      yield {
        code: 'check/shellcheck',
        span: codeSpan(lines, step, at),
        message: `SC${code}: ${message}`,
        hint: `see https://www.shellcheck.net/wiki/SC${code}`,
      };
    }
  }
}

/** ShellCheck sees one step, and does not know what the rest of the page sets and uses. */
function explainByPage(runbook: Runbook): (code: number, name: string) => boolean {
  const steps = allSteps(runbook);
  const parameters = runbook.runbook?.parameters ?? [];
  const uses = listShellSteps(runbook).map(({ code }) => readStateUse(code));
  const set = new Set([...parameters.map(({ name }) => name), ...steps.flatMap(namesSetBy)]);
  const used = new Set(steps.flatMap(variablesUsedBy).map(({ name }) => name));
  const captures = steps.flatMap(({ expectations, decision }) => [
    ...expectations.flatMap(placeholdersOf),
    ...(decision?.rows ?? [])
      .flatMap(({ when }) => (when.kind === 'lines' ? when.lines : []))
      .flatMap(({ pieces }) => pieces.filter((piece) => typeof piece !== 'string')),
  ]);
  // A list is meant to be split, and a number cannot be.
  const splittable = [
    ...parameters,
    ...captures.map(({ capture, type }) => ({ name: capture, type })),
  ]
    .filter(({ type }) => /^(?:list|integer|number|boolean|duration)$/.test(type))
    .map(({ name }) => name);
  // Fixtures and scenarios share variables with each other and with their front matter.
  const isTest = runbook.runbook === undefined;
  return (code, name) => {
    if (code === unusedCode)
      return isTest || used.has(name) || uses.some(({ needed }) => needed.has(`$${name}`));
    if (unassignedCodes.includes(code))
      return isTest || set.has(name) || uses.some(({ defined }) => defined.has(`$${name}`));
    return unquotedCodes.includes(code) && splittable.includes(name);
  };
}

/** ShellCheck counts code points. */
function findOffset({ code }: Step, line: number, column: number): number {
  const all = code.split('\n');
  const start = [...(all[line - 1] ?? '')].slice(0, column - 1).join('');
  return Math.min([...all.slice(0, line - 1), start].join('\n').length, code.length);
}
