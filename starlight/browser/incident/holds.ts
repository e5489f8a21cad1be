// Says what holds a change back, with a link to each such step, and lets the reader go on anyway.
import { createOverride, type Hold } from '../../../runner/incident/log/index.ts';
import { element, withCode } from '../dom.ts';
import { createStepLink } from './navigation.ts';
import type { Session } from './session.ts';
import type { StepView } from './step-view.ts';
import { quoteValues, t } from './text.ts';

/** A reader who has done nothing yet needs only the first few. */
const shownMax = 3;

export function describeHolds(view: StepView): readonly HTMLElement[] {
  const items = listSentences(view.session, view.holds);
  const rest = items.length - shownMax;
  // The second click of a double click on the step before may land here.
  const onclick = ({ detail }: MouseEvent) => detail < 2 && overrideHolds(view);
  return [
    element('p', {}, element('strong', {}, t('hold.lead'))),
    element(
      'ul',
      {},
      ...items.slice(0, shownMax),
      rest > 0 ? element('li', {}, t('hold.more', { rest })) : '',
    ),
    element(
      'p',
      {},
      `${t('hold.against')} `,
      element('button', { type: 'button', onclick }, t('answer.anyway')),
    ),
  ];
}

export function overrideHolds({ session, file, steps: [step], holds }: StepView): void {
  if (holds.length > 0) session.append(file, createOverride({ file, step }, holds));
}

/** Several steps may stand below one heading, so each sentence is listed once, and links to the first of them. */
function listSentences(session: Session, holds: readonly Hold[]): readonly HTMLElement[] {
  const items = new Map<string, HTMLElement>();
  for (const hold of holds) {
    const link = createStepLink(session, hold, nameHold(hold));
    const item = element('li', {}, link, ': ', ...withCode(describeReason(hold)));
    if (!items.has(item.textContent)) items.set(item.textContent, item);
  }
  return [...items.values()];
}

export function nameHold({ step, elements }: Pick<Hold, 'step' | 'elements'>): string {
  return [step.title || step.id, ...Object.values(elements)].join(', ');
}

function describeReason({ reason, isStop, isUndone, cause, values = {} }: Hold): string {
  if (isUndone) return t('hold.undone');
  if (cause) return t(`hold.after.${cause}`);
  return t(isStop ? 'hold.stop' : `hold.${reason}`, { values: quoteValues(values) });
}
