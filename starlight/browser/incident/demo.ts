// Plays a recorded incident on its page: a button pastes the output that the next step had in the recording.
import { isDone } from '../../../runner/incident/log/index.ts';
import { element, setChildren } from '../dom.ts';
import { pasteText } from './paste.ts';
import type { StepView } from './step-view.ts';
import { t } from './text.ts';

interface RecordedStep {
  readonly id: string;
  readonly output: string;
}

/** `demo` is the element that routes/demo.astro puts around the page. */
export function startDemo(demo: HTMLElement, views: readonly StepView[]): void {
  const recording: readonly RecordedStep[] = JSON.parse(demo.dataset['demo'] ?? '');
  const end = demo.querySelector<HTMLElement>('.demo-end');
  for (const view of views) {
    const countDone = (): number => view.replay.visits.filter(isDone).length;
    const button = element('button', { type: 'button', className: 'demo-button' }, t('demo.run'));
    button.addEventListener('click', () => pasteText(view, recording[countDone()]?.output ?? ''));
    const restart = element('a', { href: location.pathname }, t('demo.left'));
    const place = element('p', { className: 'demo-run print:hidden' });
    view.group.querySelector('.answer')?.before(place);
    view.page.watch(() => {
      const isRecorded = view.steps[0].id === recording[countDone()]?.id;
      setChildren(place, ...(view.isNext ? [isRecorded ? button : restart] : []));
      const { position, halt } = view.replay.cursor;
      const isOver = position === undefined && halt === undefined;
      if (end === null) return;
      end.hidden = !isOver;
      if (isOver && view.has(view.replay.visits.at(-1))) view.result.after(end);
    });
  }
}
