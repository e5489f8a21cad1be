// Reports decisions, loops, steps by hand and background steps that stand where they cannot work.
import { isQuestion } from '../../model/question.ts';
import { statesChange } from '../../model/step-class.ts';
import type { Table } from './blocks.ts';
import { classifyTable, type Distance, readDecision } from './decision.ts';
import type { Report } from './diagnostics.ts';
import type { PlacedStep } from './placed-step.ts';

/** Gives the step its decision, if the table is one. Reports a table that only readers would follow. */
export function attachDecision(
  table: Table,
  placed: PlacedStep | undefined,
  distance: Distance,
  report: Report,
): void {
  const kind = classifyTable(table, distance);
  if (kind === 'plain') return;
  if (kind === 'decision' && placed !== undefined && placed.step.decision === undefined) {
    const { step, spans } = placed;
    // A command that diagnoses usually says by its exit code that it has found something.
    const expectations = step.expectations.map((each) =>
      each.kind === 'exit-code' && !spans.has('exit') ? { ...each, code: 'any' as const } : each,
    );
    Object.assign(step, { decision: readDecision(table, report), expectations });
    return;
  }
  report(
    'parse/not-a-decision',
    table.rows[0]?.span ?? table.span,
    kind === 'decision'
      ? 'Unexpected table of a decision, expected it below a step: no run would follow it'
      : 'Unexpected header of a decision, expected `If it reports` and `Then`: no run would follow it',
    kind === 'decision'
      ? 'no heading, code block or other decision may come between them; a `console` transcript cannot have a decision'
      : 'write `| If it reports | Then |`; if the table is only an illustration, give it its own heading, and do not write `Continue` in it',
  );
}

/** A step by hand counts as a change, but a question does not, unless it says so. */
export function settleQuestions(steps: readonly PlacedStep[]): void {
  for (const { step, spans } of steps)
    if (isQuestion(step) && !spans.has('risk') && step.undo === undefined)
      Object.assign(step, { risk: 'read-only' });
}

export function reportPlaces(
  steps: readonly PlacedStep[],
  isRunbook: boolean,
  report: Report,
): void {
  for (const placed of steps) {
    const { step, spans } = placed;
    const background = spans.get('background');
    if (background !== undefined && step.expectations.length === 1) {
      report(
        'parse/background-without-expectation',
        background,
        'Unexpected background step without an expectation, expected a block that shows when it is ready',
        'put a block such as `text expect` directly below it',
      );
    }
    const decision = step.decision && wrongPlaceOfDecision(placed, isRunbook);
    if (decision !== undefined && step.decision !== undefined)
      report('parse/decision-place', step.decision.span, `Unexpected decision ${decision}`);
    const [by, each] = [spans.get('by'), spans.get('each')];
    const byHand = by && wrongPlaceOfHand(placed, isRunbook);
    if (by !== undefined && byHand !== undefined)
      report('parse/attribute-conflict', by, `Unexpected step by hand ${byHand}`);
    reportSecondPerson(placed, isRunbook, report);
    if (each !== undefined && placed.role === 'teardown')
      report('parse/loop', each, 'Unexpected `each` in Teardown, expected a loop of the shell');
  }
}

function reportSecondPerson({ spans, role }: PlacedStep, isRunbook: boolean, report: Report): void {
  const span = spans.get('second-person');
  if (span === undefined || (isRunbook && role !== 'teardown')) return;
  report(
    'parse/attribute-conflict',
    span,
    'Unexpected `second-person` where nobody is asked, expected it among the steps of a runbook',
  );
}

function wrongPlaceOfDecision({ step, role }: PlacedStep, isRunbook: boolean): string | undefined {
  if (!isRunbook) return 'in a fixture or a scenario, expected it in a runbook';
  if (role !== 'body') return 'in Setup or Teardown, expected it among the steps of the operator';
  if (step.background !== undefined || step.isForLater)
    return 'below a step that is not waited for, expected it below one that prints its answer and ends';
  const repeats = step.decision?.rows.some(({ action }) => action === 'remedy');
  return repeats && statesChange(step)
    ? `with a remedy below a ${step.risk} step, expected it below a read-only one: the step runs again after each remedy`
    : undefined;
}

function wrongPlaceOfHand({ step, role }: PlacedStep, isRunbook: boolean): string | undefined {
  if (!isRunbook || role === 'teardown')
    return 'where no person is asked, expected it among the steps of a runbook';
  const [, sample, other] = step.expectations;
  if (sample === undefined) return undefined;
  if (step.captures.length === 0)
    return 'with an expectation, expected a read-only step below it that checks the result';
  const isOneLine = sample.kind === 'text' && sample.lines.length === 1 && other === undefined;
  return isOneLine && step.decision === undefined && !step.isForLater
    ? undefined
    : 'with this capture, expected either a table or one line of `text expect`, and no `later`';
}
