// The output of `runbook vacuity --json`.

import type { Controls } from '../../../authoring/vacuity/control/run-controls.ts';
import type { AssertionFinding, Ledger } from '../../../authoring/vacuity/examine/ledger.ts';
import type { RunReport } from '../../../model/report.ts';
import type {
  VacuityAssertion,
  VacuityControl,
  VacuityDocument,
} from '../../../results/report/vacuity-schema.ts';

export function toDocument(ledger: Ledger, report: RunReport): VacuityDocument {
  const { findings } = ledger;
  const countOf = (result: AssertionFinding['examined']['result']): number =>
    findings.filter(({ examined }) => examined.result === result).length;
  const totals = {
    runbooks: report.totals.runbooks,
    steps: ledger.steps,
    assertions: findings.length,
    canFail: countOf('can-fail'),
    vacuous: countOf('vacuous'),
    notExamined: countOf('not-examined'),
  };
  return {
    schema: 1,
    outcome: outcomeOf(totals, report),
    durationMs: report.durationMs,
    totals,
    runbooks: report.runbooks.map(({ file, scenario, outcome, reason }) => ({
      file,
      ...(scenario && { scenario: scenario.file }),
      outcome,
      ...(reason !== undefined && { reason }),
    })),
    assertions: findings.map(toAssertion),
  };
}

/** What `--only controls` adds its results to. */
export const withoutAssertions: VacuityDocument = {
  schema: 1,
  outcome: 'pass',
  durationMs: 0,
  totals: { runbooks: 0, steps: 0, assertions: 0, canFail: 0, vacuous: 0, notExamined: 0 },
  runbooks: [],
  assertions: [],
};

export function addControls(
  document: VacuityDocument,
  { idle: controls, 'hand-over': handOverControls }: Controls,
  durationMs: number,
): VacuityDocument {
  if (controls.length === 0 && handOverControls.length === 0) return document;
  const { vacuous, notExamined } = countControls([...controls, ...handOverControls]);
  const hasFailed = vacuous > 0 || document.outcome === 'fail';
  return {
    ...document,
    outcome: hasFailed ? 'fail' : notExamined > 0 ? 'error' : document.outcome,
    durationMs: document.durationMs + durationMs,
    controlTotals: countControls(controls),
    controls,
    ...(handOverControls.length > 0 && {
      handOverTotals: countControls(handOverControls),
      handOverControls,
    }),
  };
}

function countControls(
  controls: readonly VacuityControl[],
): NonNullable<VacuityDocument['controlTotals']> {
  const countResults = (wanted: VacuityControl['result']): number =>
    controls.filter(({ result }) => result === wanted).length;
  return {
    canFail: countResults('can-fail'),
    vacuous: countResults('vacuous'),
    notExamined: countResults('not-examined'),
    exempt: countResults('exempt'),
  };
}

/** Without any examined assertion, or after an error outside of the steps, the result must not be a success. */
function outcomeOf(
  totals: VacuityDocument['totals'],
  { outcome }: RunReport,
): VacuityDocument['outcome'] {
  if (totals.vacuous > 0) return 'fail';
  if (totals.notExamined > 0 || totals.assertions === 0) return 'error';
  return outcome === 'pass' || outcome === 'skip' ? 'pass' : 'error';
}

function toAssertion({ examined, ...finding }: AssertionFinding): VacuityAssertion {
  return { ...finding, ...examined };
}
