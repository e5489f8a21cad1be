// Shows above a destructive command what it acts on and why, and holds it back while a check before it is open.
import { classOf, findBasis, type LoggedVisit } from '../../../runner/incident/log/index.ts';
import { element, setChildren, withCode } from '../dom.ts';
import { createStepLink } from './navigation.ts';
import type { StepView } from './step-view.ts';
import { t } from './text.ts';

export function startBasis(view: StepView): void {
  const { group, steps, page } = view;
  if (!steps.some((step) => classOf(step) === 'destructive')) return;
  const box = element('div', { className: 'step-basis not-content print:hidden' });
  group.querySelector('.expressive-code:has(.is-command)')?.before(box);
  page.watch(() => {
    const check = view.replay.findOpenCheck();
    const isHeld = check !== undefined && !view.has(check);
    group.classList.toggle('is-held', isHeld);
    if (isHeld) setChildren(box, ...describeHold(view, check));
    else setChildren(box, ...(view.isNext ? describeBasis(view) : []));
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

function describeHold(
  { session, file, steps }: StepView,
  check: LoggedVisit,
): readonly HTMLElement[] {
  const onclick = () => session.append(file, { kind: 'jump', file, step: steps[0].id });
  return [
    element(
      'p',
      {},
      element('strong', {}, t('basis.held')),
      ' ',
      createStepLink(session, check, check.step.title || check.step.id),
    ),
    element(
      'p',
      {},
      `${t('answer.against')} `,
      element('button', { type: 'button', onclick }, t('answer.anyway')),
    ),
  ];
}
