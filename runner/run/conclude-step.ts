// Gives a step its final verdict. An SQL change is committed only if that accepts it, and otherwise the verdict says what
// has become of it.
import type { Observation } from '../model/observation.ts';
import type { Plan } from '../model/plan.ts';
import type { Step } from '../model/runbook.ts';
import { isErasedByRollback, mayCommit } from '../model/transaction.ts';
import type { Verdict } from '../model/verdict.ts';
import type { EndedTransaction } from '../shell/open-transaction.ts';
import type { Tried } from '../shell/repetition.ts';
import type { StepExecution } from '../shell/step-execution.ts';
import type { StepResult } from './after-step.ts';
import type { StepEnd } from './stop-rule.ts';

export interface Judges {
  readonly judge: (observation: Observation) => Promise<Verdict>;
  /** May replace a verdict, as `update` does after it has rewritten a sample. */
  readonly settle: (tried: Tried) => Promise<StepResult>;
  /** Returns the row that the walk will follow. Default: the one that has matched. */
  readonly settleRow?: ((verdict: Verdict) => number | undefined) | undefined;
}

interface Conclusion extends Omit<StepEnd, 'isShellLost'> {
  readonly execution: StepExecution;
}

export async function conclude(
  { fixture }: Plan,
  step: Step,
  { transaction, ...tried }: StepExecution,
  { judge, settle, settleRow = ({ row }) => row }: Judges,
): Promise<Conclusion> {
  const settled = await settle(tried);
  if (transaction === undefined) return summarize(tried, settled);

  // A sample limits what a change may do, so a rewritten one counts only for a system that a fixture removes again.
  const verdict = fixture === undefined ? tried.verdict : settled.verdict;
  const isAccepted =
    verdict.outcome === 'pass' && mayCommit(step, { ...verdict, row: settleRow(verdict) });
  const startedAt = performance.now();
  const { state, failure } = await endTransaction(transaction, isAccepted);
  const timed = { ...tried, durationMs: tried.durationMs + performance.now() - startedAt };
  if (state === 'committed') return summarize(timed, settled);

  const last = failure ? replaceResult(timed, failure, await judge(failure)) : timed;
  const final = failure ? await settle(last) : settled;
  const { execution, hasPassed, goesOn } = summarize(last, {
    verdict: explain(step, { ...last, verdict: final.verdict }, state),
  });
  // The samples below were written for a system that has this change.
  return { execution, hasPassed, goesOn: goesOn && hasPassed };
}

function summarize(tried: StepExecution, { verdict, goesOn = false }: StepResult): Conclusion {
  const isUnchecked = verdict.isUnchecked === true;
  return {
    execution: { ...tried, verdict },
    hasPassed: tried.verdict.outcome === 'pass' || isUnchecked,
    goesOn: goesOn || verdict.outcome === 'pass' || isUnchecked,
  };
}

async function endTransaction(
  transaction: NonNullable<StepExecution['transaction']>,
  isAccepted: boolean,
): Promise<EndedTransaction> {
  if (transaction === 'abandoned') return { state: 'rolled-back' };
  return isAccepted ? await transaction.commit() : await transaction.rollBack();
}

function replaceResult(
  { durationMs }: StepExecution,
  observation: Observation,
  verdict: Verdict,
): StepExecution {
  const { outcome, reason } = verdict;
  const attempt = { atMs: 0, durationMs, outcome, ...(reason !== undefined && { reason }) };
  return { observation, verdict, attempts: [attempt], durationMs };
}

/** Matches the tag with which the server reports the end of a transaction. */
const endTag = /^(?:COMMIT|ROLLBACK|PREPARE TRANSACTION)$/m;

function explain(
  step: Step,
  { verdict, observation }: Tried,
  state: 'rolled-back' | 'unknown',
): Verdict {
  if (state === 'unknown')
    return addNote(verdict, 'The COMMIT had been sent, so the change may have taken effect');
  if (!isErasedByRollback(step)) {
    const effect = `\`${step.sql?.outsideEffect}\` may have acted outside the transaction`;
    return addNote(verdict, `Rolled back, but ${effect}`);
  }
  // psql may have read another file than the runner has checked.
  if (step.sql?.included && endTag.test(Buffer.from(observation.stdout).toString()))
    return addNote(
      verdict,
      'A file has ended the transaction, so the change may have taken effect',
    );
  const noted = addNote(verdict, 'Rolled back, so the step has changed nothing');
  return { ...noted, isRolledBack: true };
}

/** The note comes first, because reports shorten a long reason. */
function addNote(verdict: Verdict, note: string): Verdict {
  if (verdict.reason !== undefined) return { ...verdict, reason: `${note}. ${verdict.reason}` };
  return { ...verdict, warnings: [note, ...(verdict.warnings ?? [])] };
}
