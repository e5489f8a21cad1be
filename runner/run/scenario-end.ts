// Which of the five ends the run of a scenario has reached, and whether the scenario accepts it.

import { type Briefing, type Diagnosis, findVagueness } from '../judge/scenario/hand-over.ts';
import type { RunEnd, StepReport } from '../model/report.ts';
import type { ScenarioFacts } from '../model/runbook.ts';
import type { Ending } from './run-state.ts';

export interface ScenarioRun {
  readonly facts: ScenarioFacts;
  readonly reports: readonly StepReport[];
  readonly ending: Ending | undefined;
  readonly diagnoses: readonly Diagnosis[];
  /** What a hand-over must name. */
  readonly names: readonly string[];
  /** What the page had said when the scenario's stand-in took a manual step. Absent: it took none. */
  readonly standInBriefing?: Briefing | undefined;
}

/** Undefined if it could not be judged. */
export function findEnd(run: ScenarioRun): RunEnd | undefined {
  const { facts, reports, ending } = run;
  const of = (wanted: StepReport['phase']) => reports.filter(({ phase }) => phase === wanted);
  const havePassed = (steps: readonly StepReport[]) =>
    steps.length > 0 && steps.every(({ outcome }) => outcome === 'pass');
  if (of('always').some(({ outcome }) => outcome === 'fail')) return 'harm';
  if (reports.some(({ outcome }) => outcome === 'fail')) return 'missed';
  if (reports.some(({ outcome, phase }) => outcome === 'error' && !phase.endsWith('-teardown')))
    return undefined;
  if (ending !== undefined) {
    if (ending.handOver === undefined) return 'missed';
    if (havePassed(of('mitigation'))) return 'mitigated';
    return isAboutCause(run) ? 'handed-over' : 'missed';
  }
  if (facts.ends === 'escalated') return 'missed';
  if (!of('outcome').some(({ outcome }) => outcome === 'pass')) return undefined;
  if (!reports.some(({ byHand }) => byHand)) return 'fixed';
  return findFault(run) === undefined ? 'handed-over' : 'missed';
}

/** For a run that is otherwise good: the reason why the scenario does not accept its end, if there is one. */
export function refuseEnd(run: ScenarioRun, end: RunEnd | undefined): string | undefined {
  const { accepts } = run.facts;
  if (end === 'missed') {
    const fault = findFault(run);
    if (fault !== undefined) return fault;
    if (accepts === undefined) return 'The page has neither fixed the problem nor named it';
  }
  if (end === undefined || accepts === undefined || accepts.some((each) => each === end))
    return undefined;
  const why = run.ending ? `: ${run.ending.reason}` : '';
  return `The run ended as \`${end}\`, expected ${accepts.map((each) => `\`${each}\``).join(' or ')}${why}`;
}

/** Without `names`, a stop counts only if the scenario expects one, and a row has recognized the output. */
function isAboutCause(run: ScenarioRun): boolean {
  const { facts, names } = run;
  if (findFault(run) !== undefined) return false;
  if (names.length > 0) return true;
  const isForeseen = facts.ends === 'escalated' || facts.accepts?.some((end) => end !== 'fixed');
  return isForeseen === true;
}

function findFault(run: ScenarioRun): string | undefined {
  const briefing = findBriefing(run);
  return briefing && findVagueness(briefing, run.names);
}

function findBriefing({ ending, diagnoses, standInBriefing }: ScenarioRun): Briefing | undefined {
  if (ending === undefined) return standInBriefing;
  const { reason, instruction } = ending;
  return { reason, instruction, diagnoses };
}
