// A diagnosis is what the read-only steps of an alert's page have shown so far.

import type { Masker } from '../../mask/masker.ts';
import { allSteps } from '../../model/outline.ts';
import type { Plan } from '../../model/plan.ts';
import type { RunbookReport, StepReport } from '../../model/report.ts';
import type { Runbook, Step } from '../../model/runbook.ts';
import type { Library } from '../../plan/library.ts';

export type Values = Readonly<Record<string, string>>;

/** The values at the step before which the run has stopped. They are not masked. */
export interface NextValues {
  /** Parameters and captures. */
  readonly values: Values;
  /** The directory, the variables that the step uses, and those that earlier steps have exported. */
  readonly shell: Readonly<Record<string, string | null>>;
}

export interface Diagnosis {
  readonly next: NextValues;
  readonly plan: Plan;
  readonly library: Library | undefined;
  readonly run: RunbookReport;
  readonly labels: Values;
  /** Parameters and captures after the last step. They are not masked. */
  readonly values: Values;
  /** The parameters for which the alert has no value. */
  readonly missing: readonly string[];
  readonly masker: Masker;
  /** The run has not ended. Its `handOver` is at the step that is running. */
  readonly isPartial: boolean;
}

/** Returns the entries that may be shown, which are those that masking would not change. */
export function withoutSecrets(
  values: Values,
  { plan, masker }: Diagnosis,
): readonly [string, string][] {
  return Object.entries(values).filter(
    ([name, value]) => !plan.secrets.includes(name) && masker.maskValue(name, value) === value,
  );
}

export function pageOf(file: string, { library, plan }: Diagnosis): Runbook {
  return library?.pages.get(file) ?? plan.runbook;
}

export function findStep(
  { file, id }: Pick<StepReport, 'file' | 'id'>,
  diagnosis: Diagnosis,
): Step {
  const step = allSteps(pageOf(file, diagnosis)).find((each) => each.id === id);
  if (step === undefined) throw new Error(`\`${file}\` has no step \`${id}\``);
  return step;
}

/** Returns the steps that the run has come to, and that their page marks with `skip=`. */
export function listSkippedSteps(diagnosis: Diagnosis): readonly StepReport[] {
  return diagnosis.run.steps.filter(
    (report) =>
      report.outcome === 'skip' && report.reason === findStep(report, diagnosis).skipReason,
  );
}
