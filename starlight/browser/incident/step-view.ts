// A step on the page, and what the incident offers for it.
import {
  assessOffer,
  type Block,
  findHolds,
  type Hold,
  type Obstacle,
  type Offer,
  offerStep,
  type Replay,
  readOfferStatus,
  type StepStatus,
} from '../../../runner/incident/log/index.ts';
import { all, element } from '../dom.ts';
import type { RunbookPage } from '../page.ts';
import { listClosingNotes } from './closing-notes.ts';
import type { Session } from './session.ts';

export class StepView implements Block {
  readonly session: Session;
  readonly page: RunbookPage;
  readonly group: HTMLElement;
  readonly file: string;
  readonly steps: Block['steps'];
  readonly rows: readonly HTMLElement[];
  readonly ownOutput = element('div', { className: 'output own-output not-content' });
  readonly result = element('div', { className: 'pasted-result not-content', role: 'status' });
  /** Messages about the last paste that the log does not keep. */
  remarks: readonly string[] = [];
  /** Why the last paste was not taken for output at all. */
  objection = '';
  readonly #offers = new WeakMap<Replay, Offer>();

  constructor(session: Session, page: RunbookPage, group: HTMLElement) {
    const ids = group.dataset['steps']?.split(' ') ?? [];
    const [first, ...others] = ids.flatMap((id) => session.library.findStep(page.file, id) ?? []);
    if (first === undefined) throw new Error(`The library has no step \`${ids[0]}\``);
    this.session = session;
    this.page = page;
    this.group = group;
    this.file = page.file;
    this.steps = [first, ...others];
    this.rows = all(page.root, `[data-decides="${ids.at(-1)}"] tbody tr`);
  }

  get replay(): Replay {
    return this.session.getReplay(this.file);
  }

  get offer(): Offer {
    const { replay } = this;
    const offer = this.#offers.get(replay) ?? offerStep(replay, this.file, this.steps);
    this.#offers.set(replay, offer);
    return offer;
  }

  /** Its command is offered if there are none. */
  get obstacles(): readonly Obstacle[] {
    return assessOffer(this.replay, this.file, this.steps, this.offer);
  }

  /** These steps hold this one back. */
  get holds(): readonly Hold[] {
    return findHolds(this.obstacles);
  }

  get status(): StepStatus {
    return readOfferStatus(this.replay, this.file, this.steps[0], this.offer);
  }

  /** Already while the first value is typed: if the page moved when the field is left, that click would miss. */
  get isNext(): boolean {
    const { incident, cursor } = this.replay;
    return (
      (this.session.id !== undefined || incident.entries.length > 0) && this.has(cursor.position)
    );
  }

  has(
    place: { readonly file: string; readonly step: { readonly id: string } } | undefined,
  ): boolean {
    return place?.file === this.file && this.steps.some(({ id }) => id === place.step.id);
  }

  /** Enter then leads on. */
  focusResult(): void {
    this.result.querySelector<HTMLElement>('input, .next a')?.focus({ preventScroll: true });
    if (this.rows.length === 0) listClosingNotes(this).at(-1)?.scrollIntoView({ block: 'nearest' });
    this.result.scrollIntoView({ block: 'nearest' });
    this.group.querySelector('.demo-end')?.scrollIntoView({ block: 'nearest' });
  }
}

/** Returns the index of a table's row in the step's decision. Rows of a shared table come last there. */
export function readRowIndex({ dataset }: HTMLElement): number {
  return Number(dataset['row']);
}
