// Keeps the head of each loop, and the end of each remedy, up to date.
import { findReturn, isDone, sumUpSteps } from '../../../runner/incident/log/index.ts';
import { element, setChildren } from '../dom.ts';
import { createStepLink } from './navigation.ts';
import { describeRound } from './next.ts';
import type { StepView } from './step-view.ts';
import { t } from './text.ts';

export function startLoop(block: HTMLElement, views: readonly StepView[]): void {
  const scope = block.dataset['loop'];
  const inside = views.filter(({ steps }) => steps[0].each?.some((loop) => loop.scope === scope));
  const [first] = inside;
  const steps = inside.flatMap((view) => view.steps);
  const status = element('p', { className: 'loop-status' });
  block.querySelector(':scope > .loop-head')?.append(status);
  first?.page.watch(() => {
    const { replay, offer } = first;
    const loop = offer.cursor.state.stack.at(-1)?.loops.find((each) => each.scope === scope);
    if (loop === undefined) return setChildren(status);
    const { element: name, items, index } = loop;
    const isRunning = replay.cursor.state.stack.some(({ loops }) =>
      loops.some((each) => each.scope === scope),
    );
    const marks = items.map((item, at) => {
      const elements = { ...offer.cursor.position?.elements, [name]: item };
      const state =
        isRunning && at === index ? 'now' : sumUpSteps(replay, first.file, steps, elements);
      const isPlain = state === 'not-done';
      return element(
        'span',
        { className: `loop-item is-${state}` },
        element('code', {}, item),
        isPlain ? ' ' : ` ${t(`progress.${state}`)} `,
      );
    });
    const isOver = !isRunning && replay.visits.some((visit) => first.has(visit) && isDone(visit));
    setChildren(
      status,
      isOver
        ? ''
        : element('strong', {}, `${describeRound(name, { at: index + 1, of: items.length })} `),
      ...marks,
    );
  });
}

/** The page names a step of its own, but another page may have led here. */
export function startRemedyEnd(end: HTMLElement, views: readonly StepView[]): void {
  const view = views.find(({ steps }) => steps.some(({ id }) => id === end.dataset['after']));
  const way = end.querySelector('.remedy-back');
  view?.page.watch(() => {
    const place = findReturn(view.offer.cursor);
    if (!place || !way) return;
    const page =
      place.file === view.file ? '' : ` (${view.session.library.getPage(place.file).title})`;
    setChildren(
      way,
      createStepLink(view.session, place, (place.step.title || place.step.id) + page),
    );
  });
}
