// Takes the work of `--prove` out of a run's steps, so that the record shows what a reader of the page does and sees.
import type { RunbookReport, StepReport } from '../../model/report.ts';

/** A proof that failed stays, because it is the reason for the verdict. */
export function removeProofs(run: RunbookReport): RunbookReport {
  const proofSteps = new Set([...listUndoProofs(run), ...listRebootSteps(run)]);
  let durationMs = run.durationMs;
  for (const step of proofSteps) durationMs -= step.durationMs;
  return { ...run, durationMs, steps: run.steps.filter((step) => !proofSteps.has(step)) };
}

/** A change is followed by its undo, the audit of that, and the change again. Only its first visit is proved. */
function listUndoProofs({ steps, proofs }: RunbookReport): readonly StepReport[] {
  if (!proofs?.includes('undo')) return [];
  const ofPage = steps.filter(({ phase }) => phase === 'steps');
  const proved = new Set<string>();
  const found: StepReport[] = [];
  for (const [at, { file, id }] of ofPage.entries()) {
    const key = `${file} ${id}`;
    if (proved.has(key) || ofPage[at + 1]?.id !== `undo-${id}`) continue;
    const isAudited = ofPage[at + 2]?.id === `audit-undo-${id}`;
    const repeatedAt = isAudited ? at + 3 : at + 2;
    if (ofPage[repeatedAt]?.id !== id) continue;
    proved.add(key);
    const proof = ofPage.slice(at + 1, repeatedAt + 1);
    if (proof.every(hasPassed)) found.push(...proof);
  }
  return found;
}

/** They are the fixture's part of the Outcome. */
function listRebootSteps({ steps, proofs, scenario }: RunbookReport): readonly StepReport[] {
  if (!proofs?.includes('reboot')) return [];
  const reboot = steps.filter(({ phase, file }) => phase === 'outcome' && file !== scenario?.file);
  return reboot.every(hasPassed) ? reboot : [];
}

function hasPassed({ outcome }: StepReport): boolean {
  return outcome === 'pass';
}
