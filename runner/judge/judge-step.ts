// Judges one attempt of a step. Pure function: the same observation always gets the same verdict.

import { formatDuration } from '../model/duration.ts';
import type { Expectation } from '../model/expectation.ts';
import type { Ending, Observation } from '../model/observation.ts';
import type { Step } from '../model/runbook.ts';
import type { Mismatch, Outcome, Verdict } from '../model/verdict.ts';
import { collectCaptures } from './captures.ts';
import { runJq } from './jq/jq.ts';
import { matchDuration } from './matchers/duration.ts';
import { matchExitCode } from './matchers/exit-code.ts';
import { type MatchResult, match as matches } from './matchers/match-result.ts';
import { matchOutput } from './matchers/output.ts';
import type { Variables } from './matchers/placeholder.ts';
import { findNegatedMissing } from './negated-program.ts';
import { chooseRow } from './no-answer.ts';
import { findPassedOver } from './passed-over.ts';
import { decode } from './printable.ts';
import { findRefusal, namesRefusal } from './refusal.ts';
import { testInTime } from './timed-regex.ts';

/** Reasons are checked in this order: deadline, interruption, no shell, output limit, and then the expectations. */
export function judgeStep(step: Step, observation: Observation, variables: Variables): Verdict {
  const { ending } = observation;
  switch (ending.kind) {
    case 'deadline':
      return withoutComparison('fail', tooLate(ending));
    case 'interrupted':
      return withoutComparison('error', 'Interrupted');
    case 'no-shell':
      return withoutComparison('error', ending.reason);
    case 'refused':
      return withoutComparison('fail', `${ending.reason} (line ${ending.line})`);
    case 'completed':
    case 'shell-exited':
      return allowRefusal(step, observation, compare(step, observation, ending, variables));
  }
}

/**
 * A refusal counts unless the page has an answer of its own: an expectation that holds, or a row that names the output.
 * If the step has gone on after the refusal, that answer must be about the refusal itself.
 */
function allowRefusal(step: Step, observation: Observation, verdict: Verdict): Verdict {
  if (step.refusals === undefined) return verdict;
  const onStderr = findRefusal(step.refusals, decode(observation.stderr));
  const refusal = onStderr ?? findRefusal(step.refusals, decode(observation.stdout));
  if (refusal === undefined) return verdict;
  const row = step.decision?.rows[verdict.row ?? -1];
  const isUnanswered =
    verdict.outcome === 'fail' ||
    row?.when.kind === 'anything' ||
    (hasGoneOn(step, observation, verdict, onStderr !== undefined) &&
      !namesRefusal(step.expectations, row, refusal));
  if (!isUnanswered) return verdict;
  return { outcome: 'pass', mismatches: [], assertions: 1, captured: {}, refusal };
}

/** Whether a later command has hidden the failure of the tool. A log that merely quotes a refusal comes without one. */
function hasGoneOn(
  { code }: Step,
  { ending, failed = [], pipeCodes = [] }: Observation,
  { outcome, warnings }: Verdict,
  isOnStderr: boolean,
): boolean {
  if (outcome !== 'pass') return false;
  if (warnings !== undefined || pipeCodes.length > 0) return true;
  const hasEndedWell = 'exitCode' in ending && ending.exitCode === 0;
  if (!hasEndedWell || code.includes('$?')) return false;
  if (failed.length > 0) return true;
  // Bash reports no failure before `&&`. Before `||` or in a condition, the page has dealt with it.
  const isHandled = /\|\||\b(?:if|while|until) /.test(code);
  return (isOnStderr || code.includes('&&')) && !isHandled;
}

function compare(
  step: Step,
  observation: Observation,
  ending: Extract<Ending, { kind: 'completed' | 'shell-exited' }>,
  variables: Variables,
): Verdict {
  const dropped = observation.droppedStdoutBytes + observation.droppedStderrBytes;
  if (dropped > 0) {
    const kept = observation.stdout.length + observation.stderr.length;
    return withoutComparison(
      'error',
      `Too much output to judge: ${dropped} bytes more than the limit of ${kept}`,
    );
  }
  // Exit code and duration come first, because their messages are short.
  const ordered = [...step.expectations].sort((a, b) => rank(a) - rank(b));
  const found = observation.missing ?? findNegatedMissing(step.code, observation.stderr);
  const missing = found && { ...found, line: found.line - (observation.lineShift ?? 0) };
  const seen = { ...observation, missing: isMissingShown(step) ? undefined : missing };
  const expectedCode = ordered.find((each) => each.kind === 'exit-code')?.code;
  const decided =
    step.decision && chooseRow(step.decision, { code: step.code, expectedCode }, seen, variables);
  const when = step.decision?.rows[decided?.row ?? -1]?.when;
  const isExcused =
    when?.kind === 'no-answer' ||
    (when?.kind === 'lines' &&
      when.lines.some(({ source }) => source.includes('command not found')));
  const results = [
    ...(isExcused ? [] : ordered).map((expectation) => match(expectation, seen, ending, variables)),
    ...(decided ? [decided] : []),
  ];
  const mismatches = results.flatMap((result) => result.mismatches ?? []);
  const captured = collectCaptures(results.flatMap((result) => result.captured ?? []));
  // Reports all failures at once, not only the first.
  const failures = [...mismatches.map(({ message }) => message), ...captured.conflicts];
  const unjudged = results.flatMap((result) => result.unjudged ?? []);
  const assertions = results.length;
  if (failures.length + unjudged.length === 0) {
    const { failure, warnings } = findPassedOver(step, observation);
    if (failure !== undefined) return { ...withoutComparison('fail', failure), assertions };
    const named = warnings.length > 0 && { warnings };
    const row = decided?.row !== undefined && { row: decided.row, noAnswer: decided.noAnswer };
    return { outcome: 'pass', mismatches, assertions, captured: captured.values, ...named, ...row };
  }
  return {
    outcome: failures.length > 0 ? 'fail' : 'error',
    reason: [...failures, ...unjudged].join('; '),
    mismatches,
    assertions,
    captured: {},
  };
}

/** Whether the page shows the shell's message about a missing program as what must come out. */
function isMissingShown({ expectations }: Step): boolean {
  return expectations.some(
    (expectation) =>
      expectation.kind === 'text' &&
      /: (?:command not found|Permission denied|No such file or directory)/.test(
        expectation.source,
      ),
  );
}

function rank(expectation: Expectation): number {
  return expectation.kind === 'exit-code' ? 0 : expectation.kind === 'duration' ? 1 : 2;
}

/** Names the stream in the message if it is not the default one. */
function match(
  expectation: Expectation,
  observation: Observation,
  ending: Extract<Ending, { kind: 'completed' | 'shell-exited' }>,
  variables: Variables,
): MatchResult {
  if (expectation.kind === 'duration')
    return matchDuration(expectation, observation.durationMs, variables);
  if (expectation.kind === 'exit-code') {
    const mismatch = matchExitCode(expectation, ending, observation.missing);
    return mismatch ? { mismatches: [mismatch] } : matches;
  }
  const engines = { runJq, testRegex: testInTime };
  const result = matchOutput(expectation, observation[expectation.stream], variables, engines);
  if (expectation.stream === 'stdout') return result;
  if (result.unjudged !== undefined) return { unjudged: onStandardError(result.unjudged) };
  if (result.mismatches === undefined) return result;
  const [first, ...others] = result.mismatches;
  const name = (mismatch: Mismatch): Mismatch => ({
    ...mismatch,
    message: onStandardError(mismatch.message),
  });
  return { mismatches: [name(first), ...others.map(name)] };
}

function onStandardError(message: string): string {
  return `${message} on standard error`;
}

const limitNames: Readonly<Record<Extract<Ending, { kind: 'deadline' }>['limit'], string>> = {
  attempt: "the step's `timeout`",
  eventually: "the step's `within`",
  runbook: "the page's `timeout`",
};

function tooLate(ending: Extract<Ending, { kind: 'deadline' }>): string {
  const limit = formatDuration(ending.limitMs);
  return `Timed out after \`${limit}\` (${limitNames[ending.limit]})`;
}

function withoutComparison(outcome: Outcome, reason: string): Verdict {
  return { outcome, reason, mismatches: [], assertions: 0, captured: {} };
}
