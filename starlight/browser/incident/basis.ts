// Shows above a change what holds it back, and above a destructive one that is offered, what it acts on and why.
import { classOf, findBasis, isChange } from '../../../runner/incident/log/index.ts';
import { element, setChildren, withCode } from '../dom.ts';
import { describeHolds } from './holds.ts';
import type { StepView } from './step-view.ts';
import { t } from './text.ts';

export function startBasis(view: StepView): void {
  const { group, steps, page } = view;
  if (!steps.some(isChange)) return;
  const isDestructive = steps.some((step) => classOf(step) === 'destructive');
  const box = element('div', { className: 'step-basis not-content print:hidden' });
  group.querySelector('.expressive-code:has(.is-command)')?.before(box);
  page.watch(() => {
    const isHeld = view.holds.length > 0;
    group.classList.toggle('is-held', isHeld);
    if (isHeld) setChildren(box, ...describeHolds(view));
    else setChildren(box, ...(isDestructive && view.isNext ? describeBasis(view) : []));
  });
}

function describeBasis({ replay, file, offer }: StepView): readonly HTMLElement[] {
  const { objects, reasons } = findBasis(replay, file, offer);
  const values = Object.entries(objects).map(
    (pair) => `\`${pair.join('=').replaceAll('`', "'")}\``,
  );
  const lead = element(
    'strong',
    {},
    ...withCode(t('basis.objects', { values: values.join(', ') })),
  );
  return [
    ...(values.length > 0 ? [element('p', {}, lead)] : []),
    ...reasons.flatMap(({ step: { title }, lines, hasFailed }) => {
      const usual = lines ? 'basis.lines' : 'basis.noLines';
      const sentence = element('p', {}, t(hasFailed ? 'answer.failed' : usual, { title }));
      return lines ? [sentence, element('pre', {}, lines)] : [sentence];
    }),
  ];
}
