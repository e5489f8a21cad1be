// Input and output of a lint rule. A rule is one file in `rules/` and one line in `check-runbook.ts`.

import { includeUndos } from '../../model/outline.ts';
import { listSteps } from '../../model/run-order.ts';
import type { Runbook, Section, Step } from '../../model/runbook.ts';
import type { SourceSpan } from '../../model/source.ts';
import type { StepTrace } from './changes/recognise.ts';
import type { CheckCode } from './codes.ts';
import type { ShellCommand } from './shell/commands.ts';
import type { Template } from './template.ts';

export interface CheckedPage {
  readonly runbook: Runbook;
  /** The file's lines; `lines[0]` is line 1. */
  readonly lines: readonly string[];
  readonly template: Template;
  /** Steps that run in a shell, with their parsed commands; without skipped steps. */
  readonly scripts: readonly Script[];
  /** What each step does, in run order; without skipped steps. */
  readonly traces: readonly StepTrace[];
  /** Valid alert names for `alerts:`. Absent: any. */
  readonly alerts?: ReadonlySet<string>;
}

export interface Script {
  readonly step: Step;
  readonly commands: readonly ShellCommand[];
}

export interface Violation {
  readonly code: CheckCode;
  readonly span: SourceSpan;
  readonly message: string;
  readonly hint?: string;
}

export type Rule = (page: CheckedPage) => Iterable<Violation>;

export function splitLines(source: string): readonly string[] {
  return source.replace(/^\uFEFF/, '').split(/\r\n|\r|\n/);
}

/** The commands that an operator runs, in order: none of a fixture or a scenario. */
export function listReadersSteps(page: Runbook): readonly Step[] {
  if (page.runbook === undefined) return [];
  return includeUndos(listSteps(page, 'setup', 'body', 'teardown')).filter(
    (step) => step.skipReason === undefined && step.language !== 'text',
  );
}

/** The span of a whole line, without surrounding white space. */
export function lineSpan(lines: readonly string[], line: number): SourceSpan {
  const text = lines[line - 1] ?? '';
  const column = text.length - text.trimStart().length + 1;
  return { line, column, endLine: line, endColumn: Math.max(text.trimEnd().length + 1, column) };
}

/** The span of a step's opening fence line. */
export function stepSpan(lines: readonly string[], step: Step): SourceSpan {
  return { ...lineSpan(lines, step.span.line), column: step.span.column };
}

/** The span of a part of a step's commands, given by its offsets. */
export function codeSpan(
  lines: readonly string[],
  step: Step,
  { start, end }: { readonly start: number; readonly end: number },
): SourceSpan {
  const above = step.code.slice(0, start).split('\n');
  const line = step.codeLine + above.length - 1;
  const before = above.at(-1) ?? '';
  const written = step.code.split('\n')[above.length - 1] ?? '';
  // The block may be indented, or the command preceded by a prompt.
  const indent = Math.max((lines[line - 1] ?? '').indexOf(written), 0);
  const column = indent + before.length + 1;
  const length = Math.min(end, start - before.length + written.length) - start;
  return { line, column, endLine: line, endColumn: column + Math.max(length, 1) };
}

/** The steps of one run of the page, in order, without Teardown. */
export interface Path {
  /** Anchor of a section that only a decision leads to. */
  readonly remedy?: string;
  /** Steps of the main path that run before the remedy; empty for the main path itself. */
  readonly before: readonly Step[];
  readonly steps: readonly Step[];
}

/** The main path and every remedy. */
export function pathsOf(sections: readonly Section[]): readonly [Path, ...Path[]] {
  const every = listSteps({ sections }, 'setup', 'body');
  const main = every.filter(({ remedy }) => remedy === undefined);
  const deciding = main.slice(0, main.findIndex(({ decision }) => decision) + 1);
  const remedies = [...new Set(every.flatMap(({ remedy }) => remedy ?? []))].map(
    (remedy): Path => ({
      remedy,
      before: deciding,
      steps: every.filter((step) => step.remedy === remedy),
    }),
  );
  return [{ before: [], steps: main }, ...remedies];
}

/** Steps of the main path in run order, without Teardown. */
export function mainSteps(sections: readonly Section[]): readonly Step[] {
  return pathsOf(sections)[0].steps;
}

/** Whether the step runs and has an expectation about its output, or expects a failure. */
export function saysWhatComesOut(step: Step): boolean {
  if (step.skipReason !== undefined) return false;
  if (step.decision !== undefined) return true;
  return step.expectations.some(
    (expectation) =>
      expectation.kind !== 'duration' &&
      (expectation.kind !== 'exit-code' || expectation.code !== 0),
  );
}
