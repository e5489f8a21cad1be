// Examines the assertions of a finished run in small slices, because other runs may still be active.
import { setImmediate as turn } from 'node:timers/promises';
import { judgeStep } from '../../judge/judge-step.ts';
import type { Plan } from '../../model/plan.ts';
import type { RunbookReport, StepReport } from '../../model/report.ts';
import { routedSteps, stepKey } from '../../model/route.ts';
import type { AttemptedStep } from '../../run/after-step.ts';
import { type Assertion, assertionsOf } from './examine/assertion.ts';
import { type DecisionAssertion, decisionOf, examineDecision } from './examine/decision.ts';
import { type Examined, examine } from './examine/examine.ts';
import { type Ledger, notReached } from './examine/ledger.ts';
import type { Seen } from './examine/seen.ts';

/** Time limit for one assertion in milliseconds: a filter may take seconds for each counter-observation. */
const examineMs = 60_000;

/** Number of assertions of one run by result. */
export type RunTally = Readonly<Record<Examined['result'], number>>;

export interface EndedRun {
  readonly plan: Plan;
  readonly report: RunbookReport;
  /** The executed steps, including those of the fixture. */
  readonly tried: readonly AttemptedStep[];
}

/** If `signal` aborts, the remaining assertions count as not examined. */
export async function examineRun(
  { plan, report, tried }: EndedRun,
  ledger: Ledger,
  signal: AbortSignal,
): Promise<RunTally> {
  const tally = { 'can-fail': 0, vacuous: 0, 'not-examined': 0 };
  const reports = Map.groupBy(report.steps, (step) => stepKey(step.file, step));
  const executions = Map.groupBy(tried, ({ phase, step }) => stepKey(phase.file, step));
  for (const [key, { file, step }] of stepsOf(plan)) {
    const results = reports.get(key) ?? [];
    // What a run has not reached of another page is a matter for the runs of that page.
    const isForeign = results.length === 0 && Object.hasOwn(plan.route?.pages ?? {}, file);
    // Skipped by the page itself, so there is nothing to examine.
    if (step.skipReason !== undefined || isForeign) continue;
    const passed = (executions.get(key) ?? []).filter(({ verdict }) => verdict.outcome === 'pass');
    for (const assertion of [...assertionsOf(step), ...decisionOf(step)]) {
      const examined = whyNot(results, signal) ?? (await examineEach(assertion, passed, tried));
      ledger.add({ file }, step, assertion, examined);
      if (examined !== notReached) tally[examined.result] += 1;
    }
  }
  return tally;
}

/** All that the run could reach, by `stepKey`. */
function stepsOf({ phases, route, scenario }: Plan) {
  const standIn = scenario ? [{ file: scenario.file, steps: scenario.standIn }] : [];
  return new Map(
    [...phases, ...routedSteps(route), ...standIn].flatMap(({ file, steps }) =>
      steps.map((step) => [stepKey(file, step), { file, step }] as const),
    ),
  );
}

/** Undefined if the step has passed at least once. */
function whyNot(results: readonly StepReport[], signal: AbortSignal): Examined | undefined {
  if (signal.aborted) return { result: 'not-examined', reason: 'Interrupted' };
  if (results.length === 0) return notReached;
  if (results.some(({ outcome }) => outcome === 'pass')) return undefined;
  return { result: 'not-examined', reason: results[0]?.reason ?? 'Its step did not run' };
}

/** One execution of a repeated step in which the assertion can fail is enough. */
async function examineEach(
  assertion: Assertion | DecisionAssertion,
  passed: readonly AttemptedStep[],
  tried: readonly AttemptedStep[],
): Promise<Examined> {
  let examined: Examined = { result: 'not-examined', reason: 'Its step did not run' };
  for (const done of passed) {
    examined = await examineInTurns(assertion, done, tried);
    if (examined.result !== 'vacuous') break;
  }
  return examined;
}

/** Output of the fixture is not used as a counter-observation for steps of the page, and vice versa. */
function toSeen(done: AttemptedStep, tried: readonly AttemptedStep[]): Seen {
  const { step, observation, variables } = done;
  const others = tried
    .filter((other) => other !== done && other.phase.file === done.phase.file)
    .map((other) => ({ id: other.step.id, observation: other.observation }));
  return { step, observation, variables, others };
}

async function examineInTurns(
  assertion: Assertion | DecisionAssertion,
  done: AttemptedStep,
  tried: readonly AttemptedStep[],
): Promise<Examined> {
  const endsAt = performance.now() + examineMs;
  const { expectation } = assertion;
  const seen = toSeen(done, tried);
  const work =
    expectation.kind === 'decision'
      ? examineDecision(seen, judgeStep)
      : examine({ ...assertion, expectation }, seen, judgeStep);
  for (;;) {
    const { done: isOver, value } = work.next();
    if (isOver === true) return mask(value, (text) => done.masker.mask(text));
    if (performance.now() > endsAt) {
      const reason = `Passed for everything that was tried within ${examineMs / 1000} s, but not everything could be tried`;
      return { result: 'not-examined', reason };
    }
    await turn();
  }
}

/** Descriptions of assertions may contain parts of the output, including secrets. */
function mask(examined: Examined, hide: (text: string) => string): Examined {
  switch (examined.result) {
    case 'can-fail':
      return { ...examined, failsAgainst: hide(examined.failsAgainst) };
    case 'vacuous':
      return { ...examined, reason: hide(examined.reason), hint: hide(examined.hint) };
    case 'not-examined':
      return { ...examined, reason: hide(examined.reason) };
  }
}
