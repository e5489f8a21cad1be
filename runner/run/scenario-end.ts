// Which of the five ends the run of a scenario has reached, and whether the scenario accepts it.
import type { RunEnd, StepReport } from '../model/report.ts';
import type { ScenarioFacts } from '../model/runbook.ts';
import type { Ending } from './run-state.ts';

export interface ScenarioRun {
  readonly facts: ScenarioFacts;
  readonly reports: readonly StepReport[];
  readonly ending: Ending | undefined;
  /** What a hand-over must name. */
  readonly names: readonly string[];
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
    // Without `names`, nothing shows that an unexpected hand-over is about the right thing.
    const isForeseen =
      facts.ends === 'escalated' ||
      facts.accepts?.some((each) => each !== 'fixed') ||
      run.names.length > 0;
    return isForeseen && findVagueness(run) === undefined ? 'handed-over' : 'missed';
  }
  if (facts.ends === 'escalated') return 'missed';
  if (!of('outcome').some(({ outcome }) => outcome === 'pass')) return undefined;
  return reports.some(({ byHand }) => byHand) ? 'handed-over' : 'fixed';
}

/** For a run that is otherwise good: the reason why the scenario does not accept its end, if there is one. */
export function refuseEnd(run: ScenarioRun, end: RunEnd | undefined): string | undefined {
  const { accepts, names } = run.facts;
  const vague = end === 'missed' && (accepts ?? names) ? findVagueness(run) : undefined;
  if (vague !== undefined) return vague;
  if (end === undefined || accepts === undefined || accepts.some((each) => each === end))
    return undefined;
  const why = run.ending ? `: ${run.ending.reason}` : '';
  return `The run ended as \`${end}\`, expected ${accepts.map((each) => `\`${each}\``).join(' or ')}${why}`;
}

/** The person who takes over has the row or the instruction, and the last diagnosis. */
function findVagueness({ reports, ending, names }: ScenarioRun): string | undefined {
  const { row, stdout = '', stderr = '' } = reports.findLast((report) => report.row) ?? {};
  const text = [ending?.reason, ending?.instruction, stdout, stderr].join('\n');
  const lacking = names.find(
    (name) => !new RegExp(`(?<![\\w-])${name.replaceAll(/[^\w\s]/g, '\\$&')}(?![\\w-])`).test(text),
  );
  if (lacking !== undefined) return `The page handed over without naming \`${lacking}\``;
  const isBare =
    row?.when === 'anything else' && /^(?:\W|stop|and|escalate)*$/i.test(ending?.reason ?? '');
  return isBare && names.length === 0 ? 'The page escalated without a finding' : undefined;
}
