// Shows in the list of steps the state of each, and says where the reader is.
import {
  type PlacedStep,
  type Replay,
  type StepState,
  sumUpSteps,
} from '../../../runner/incident/log/index.ts';
import { all, element } from '../dom.ts';
import type { RunbookPage } from '../page.ts';
import type { Session } from './session.ts';
import { t } from './text.ts';

export function showProgress({ current: replay, library }: Session, page: RunbookPage): void {
  for (const list of all(page.root, '.stages')) {
    const stages = listStages(list, page);
    const now = findCurrent(stages, replay, page);
    for (const stage of stages) {
      const steps = readIds(stage).flatMap((id) => library.findStep(page.file, id) ?? []);
      const state = replay ? sumUpSteps(replay, page.file, steps) : 'not-done';
      markStage(stage, state, stage === now);
    }
  }
}

function markStage(stage: HTMLElement, state: StepState, isNow: boolean): void {
  const isPlain = state === 'not-done' || state === 'begun';
  stage.dataset['state'] = isPlain ? '' : state;
  stage.classList.toggle('is-now', isNow);
  const note = stage.querySelector('.stage-state') ?? element('span', { className: 'stage-state' });
  note.textContent = isPlain ? '' : t(`progress.${state}`);
  const link = stage.querySelector('a');
  link?.append(note);
  if (link) link.ariaCurrent = isNow ? 'location' : null;
}

/** Returns `Step 2 of 4`, or nothing if the reader is not on the way through a page of this document. */
export function describeProgress({ current: replay, pages }: Session): string {
  for (const page of pages) {
    const list = page.root.querySelector('.stages');
    const stages = list ? listStages(list, page) : [];
    const now = findCurrent(stages, replay, page);
    const counted = stages.filter((stage) => !stage.hasAttribute('data-preparation'));
    const at = now ? counted.indexOf(now) + 1 : 0;
    if (at > 0) return t('progress.step', { at, of: counted.length });
  }
  return '';
}

/** Hides the stages that belong to other tabs, and returns the rest. */
function listStages(list: Element, { root }: RunbookPage): readonly HTMLElement[] {
  const stages = all(list, '[data-stage]');
  for (const stage of stages) {
    const ids = readIds(stage);
    const isAway = (id: string) => root.querySelector(`[data-tab][hidden] [data-steps~="${id}"]`);
    const anchor = decodeURIComponent(stage.querySelector('a')?.hash.slice(1) ?? '');
    const heading = root.querySelector(`#${CSS.escape(anchor)}`);
    // A step that the author has numbered stays, even if its chosen tab has no command.
    const isNumbered = /^\d+[.)]\s/.test(heading?.textContent ?? '');
    stage.hidden =
      Boolean(heading?.closest('[data-tab][hidden]')) ||
      (!isNumbered && ids.length > 0 && ids.every(isAway));
  }
  return stages.filter(({ hidden }) => !hidden);
}

/** During a fix, the reader is still at the stage that has led there. */
function findCurrent(
  stages: readonly HTMLElement[],
  replay: Replay | undefined,
  page: RunbookPage,
): HTMLElement | undefined {
  const place = replay?.cursor.position ?? replay?.cursor.halt;
  if (replay === undefined || place === undefined) return undefined;
  return [...replay.visits, place]
    .flatMap((each) => stages.filter((stage) => isIn(stage, each, page)))
    .at(-1);
}

function isIn(stage: HTMLElement, { file, step }: PlacedStep, page: RunbookPage): boolean {
  return file === page.file && readIds(stage).includes(step.id);
}

function readIds({ dataset }: HTMLElement): readonly string[] {
  return dataset['stage']?.match(/\S+/g) ?? [];
}
