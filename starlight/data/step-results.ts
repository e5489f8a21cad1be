// What recorded runs say about the single steps of a page. Pure functions.
import {
  allSteps,
  type CarriedRun,
  digestChecks,
  digestCommand,
  digestSteps,
  type RecordedStep,
  type Runbook,
  type Step,
} from '../../runner/index.ts';

export interface StepResult extends RecordedStep {
  readonly run: CarriedRun;
}

export interface StepVerdict {
  readonly word: 'passed' | 'failed' | 'could not judge';
  readonly reason?: string | undefined;
  readonly durationMs: number;
}

/** Lists the executions of the steps that are still as they were in that run. */
export function listStepResults(runs: readonly CarriedRun[], page: Runbook): readonly StepResult[] {
  const { file } = page;
  const digest = digestSteps(page);
  const today = new Map(allSteps(page).map((step) => [step.id, step]));
  return runs.flatMap((run) => {
    const executed = run.pages[file]?.steps.filter(({ outcome }) => outcome !== 'skip') ?? [];
    const undos = run.trace?.undos?.filter((undo) => undo.file === file) ?? [];
    const valid =
      run.pages[file]?.digest === digest
        ? [...executed, ...undos]
        : executed.filter(({ id }) => isUnchanged(today.get(id), file, run));
    return valid.map((step) => ({ ...step, run }));
  });
}

function isUnchanged(step: Step | undefined, file: string, { trace }: CarriedRun): boolean {
  if (step === undefined) return false;
  const visit = trace?.visits.find((each) => each.file === file && each.id === step.id);
  return visit?.command === digestCommand(step) && visit.checks === digestChecks(step);
}

/** Returns the worst result of each step, by its id. */
export function judgeSteps(
  steps: readonly StepResult[],
  file: string,
): ReadonlyMap<string, StepVerdict> {
  const verdicts = new Map<string, StepVerdict>();
  const worstFirst = [
    ['fail', 'failed'],
    ['error', 'could not judge'],
    ['pass', 'passed'],
  ] as const;
  for (const [wanted, word] of worstFirst)
    for (const { id, outcome = 'pass', ms, run } of steps) {
      if (outcome !== wanted || verdicts.has(id)) continue;
      const isCause = run.failure?.file === file && run.failure.step === id;
      verdicts.set(id, { word, durationMs: ms, reason: isCause ? run.failure?.reason : undefined });
    }
  return verdicts;
}
