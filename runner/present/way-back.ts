// Where a journal is resumed if it has no checkpoint that fits its pages: an older release wrote it, or its step is gone.
// Only the main path can be told from its entries, so a remedy begins at its top again.
import { describeWhen } from '../model/decision.ts';
import type { Plan } from '../model/plan.ts';
import type { RowReport } from '../model/report.ts';
import { stepKey } from '../model/route.ts';
import type { Step } from '../model/runbook.ts';
import type { Decided, JournalEntry } from './journal-entry.ts';
import { nameOf } from './step-place.ts';

/** A remedy that was left before its end. */
export interface OpenRemedy {
  /** Name of the deciding step, as `nameOf` gives it. */
  readonly decidedBy: string;
  readonly row: RowReport;
  /** The last of its steps that the journal names. */
  readonly lastStep: string;
}

export interface WayBack {
  /** The last step of the main path that the journal names, or the first one of its loop. */
  readonly startAt: string | undefined;
  /** By `nameOf`, the steps of the main path that are passed over, each with the row that it has followed. */
  readonly settled: ReadonlyMap<string, number | undefined>;
  readonly open: OpenRemedy | undefined;
}

/** `steps`: those of the main path. Undefined for a page whose steps simply follow each other. */
export function wayBack(
  entries: readonly JournalEntry[],
  plan: Plan,
  steps: readonly Step[],
): WayBack | undefined {
  if (!steps.some(({ decision, each }) => decision ?? each)) return undefined;
  const last = entries
    .flatMap((entry) => (entry.kind === 'decided' && !entry.routed ? [entry.step] : []))
    .map((id) => steps.find((step) => step.id === id))
    .findLast(Boolean);
  const scope = last?.each?.[0]?.scope;
  const first = scope === undefined ? last : steps.find(({ each }) => each?.[0]?.scope === scope);
  const open = openRemedy(entries);
  const settled = settledIn(entries, plan, steps);
  if (open !== undefined) settled.delete(open.decidedBy);
  return { startAt: first?.id, settled, open };
}

/** Undefined if the page no longer has the row. */
export function indexOfRow({ decision }: Step, { when, action }: RowReport): number | undefined {
  const index = decision?.rows.findIndex(
    (row) => describeWhen(row) === when && row.title === action,
  );
  return index === -1 ? undefined : index;
}

function settledIn(entries: readonly JournalEntry[], plan: Plan, steps: readonly Step[]) {
  const settled = new Map<string, number | undefined>();
  for (const entry of entries) {
    if ((entry.kind !== 'decided' && entry.kind !== 'finished') || entry.routed) continue;
    settled.delete(nameOf(entry));
    const step = steps.find(({ id }) => id === entry.step);
    const isDone =
      entry.kind === 'finished'
        ? entry.outcome === 'pass'
        : entry.choice === 'skip' || entry.choice === 'leave';
    if (step === undefined || !isDone) continue;
    const row = entry.row && indexOfRow(step, entry.row);
    const way = plan.route?.ways[stepKey(plan.runbook.file, step)]?.[row ?? -1]?.kind;
    if (entry.row === undefined || way === 'next' || way === 'jump' || way === 'return')
      settled.set(nameOf(entry), row);
  }
  return settled;
}

function openRemedy(entries: readonly JournalEntry[]): OpenRemedy | undefined {
  let followed: Omit<OpenRemedy, 'lastStep'> | undefined;
  let open: OpenRemedy | undefined;
  let isResumed = false;
  /** After a resume, diagnosing again does not mean that the remedy has reached its end. */
  const ends = (entry: Decided): boolean =>
    !isResumed || nameOf(entry) !== open?.decidedBy || ['skip', 'leave'].includes(entry.choice);
  for (const entry of entries) {
    if (entry.kind === 'resumed') isResumed = true;
    if (entry.kind !== 'decided' && entry.kind !== 'finished') continue;
    if (!entry.routed && entry.row) followed = { decidedBy: nameOf(entry), row: entry.row };
    if (entry.kind !== 'decided') continue;
    if (entry.routed) {
      open = followed && { ...followed, lastStep: nameOf(entry) };
      isResumed = false;
    } else if (ends(entry)) {
      open = undefined;
      if (entry.row === undefined) followed = undefined;
    }
  }
  return open;
}
