// Asks the journal whether a change is held back, by the same rule as the browser, and notes an override in it.

import type { Plan } from '../../model/plan.ts';
import { isChange } from '../../model/step-class.ts';
import type { PlacedStep } from '../../plan/walk/position.ts';
import { safeLine } from '../../results/report/safe-lines.ts';
import type { JournalWriter } from '../live/journal/file.ts';
import { replayJournal } from '../live/journal/replay.ts';
import { createOverride, listHolds } from '../log/holds/holds.ts';
import type { Hold } from '../log/holds/way.ts';
import type { PageLibrary } from '../log/library.ts';

export class GuideHolds {
  readonly #pages: PageLibrary;
  readonly #plan: Plan;
  readonly #journal: JournalWriter;

  constructor(pages: PageLibrary, plan: Plan, journal: JournalWriter) {
    this.#pages = pages;
    this.#plan = plan;
    this.#journal = journal;
  }

  list({ file, step }: PlacedStep): readonly Hold[] {
    if (!isChange(step)) return [];
    const replay = replayJournal(this.#pages, this.#plan, this.#journal);
    return listHolds(replay, file, [step], replay.standAt(file, step));
  }

  override(place: PlacedStep, holds: readonly Hold[]): void {
    this.#journal.write(createOverride(place, holds));
  }

  /** Returns a sentence for each hold, and one about how to get back to the first. */
  describe(holds: readonly Hold[]): readonly string[] {
    const [first] = holds;
    const isOnMainPath = first?.file === this.#plan.runbook.file && !first.step.remedy;
    const back = isOnMainPath
      ? [`To go back there, quit, and continue with \`--resume --from ${first.step.id}\`.`]
      : [];
    return ['Do not run this yet.', ...holds.map(describeHold), ...back].map((text) =>
      safeLine(text),
    );
  }
}

function describeHold({ step, reason, elements, values = {} }: Hold): string {
  const turn = Object.values(elements).join(', ');
  const name = `Step \`${step.id}\`${turn && ` for ${turn}`}`;
  return {
    failed: `${name} has failed.`,
    open: `${name} has output that nobody has confirmed.`,
    missing: `${name} is not done.`,
    'other-values': `${name} was done with another ${Object.keys(values).join(', ')}.`,
    'other-row': `${name} has an answer that does not lead here.`,
  }[reason];
}
