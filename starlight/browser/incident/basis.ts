// Shows above a change what stands between it and its start: what holds it back, the click that a destructive one takes,
// and its second person. Until those are gone, it has no copy button.
import { classOf, findBasis, isChange } from '../../../runner/incident/log/index.ts';
import { element, setChildren, withCode } from '../dom.ts';
import { describeHolds } from './holds.ts';
import { createSecondPerson } from './people.ts';
import type { StepView } from './step-view.ts';
import { formatAge, quoteValues, t } from './text.ts';

export function startBasis(view: StepView): void {
  const { group, steps, page } = view;
  if (!steps.some((step) => isChange(step) || step.needsSecondPerson)) return;
  const isDestructive = steps.some((step) => classOf(step) === 'destructive');
  const box = element('div', { className: 'step-basis not-content print:hidden' });
  const secondPerson = createSecondPerson(view);
  group.querySelector('.expressive-code:has(.is-command)')?.before(box, secondPerson ?? '');
  const show = (): void => {
    const kinds = view.obstacles.map(({ kind }) => kind);
    const isHeld = kinds.includes('hold');
    // Without its values, the copy button only leads to their fields.
    const isReady = !isHeld && !kinds.includes('value');
    group.classList.toggle('is-held', isHeld);
    group.classList.toggle('is-locked', isReady && kinds.length > 0);
    if (secondPerson) secondPerson.hidden = !isReady || kinds.includes('consent');
    if (isHeld) setChildren(box, ...describeHolds(view));
    else setChildren(box, ...(isReady && isDestructive ? describeConsent(view, kinds) : []));
  };
  page.watch(show);
  // The ages go on while the reader does nothing.
  if (isDestructive) setInterval(show, 60_000);
}

function describeConsent(view: StepView, obstacles: readonly string[]): readonly HTMLElement[] {
  if (!obstacles.includes('consent')) return describeBasis(view);
  return [...(isBehind(view) ? [] : describeBasis(view)), askForConsent(view)];
}

function isBehind({ status }: StepView): boolean {
  return status.state === 'passed';
}

function askForConsent(view: StepView): HTMLElement {
  const onclick = ({ detail }: MouseEvent): void => {
    // The second click of a double click on the step before, or on Go on anyway, may land here.
    if (detail > 1) return;
    const { session, file, steps, offer, group } = view;
    session.append(file, { kind: 'consent', file, step: steps[0].id, values: offer.values });
    const next = group.matches('.is-locked') ? '.second-person input' : '.is-command .copy button';
    group.querySelector<HTMLElement>(next)?.focus({ preventScroll: true });
  };
  const label = t(isBehind(view) ? 'basis.again' : 'basis.consent');
  return element(
    'p',
    {},
    element('button', { type: 'button', className: 'consent', onclick }, label),
  );
}

function describeBasis({ replay, file, steps, offer }: StepView): readonly HTMLElement[] {
  const { objects, reasons } = findBasis(replay, { file, step: steps[0] }, offer);
  const values = quoteValues(objects);
  const lead = values ? t('basis.objects', { values }) : t('basis.destructive');
  return [
    element('p', {}, element('strong', {}, ...withCode(lead))),
    ...(reasons.length === 0 ? [element('p', {}, t('basis.nothing'))] : []),
    ...reasons.flatMap(({ step, lines, at, isWhole, hasFailed }) => {
      const facts = { title: step.title || step.id, age: formatAge(at) };
      const pasted = lines ? 'basis.lines' : 'basis.empty';
      const usual = lines === undefined ? 'basis.noLines' : pasted;
      const sentence = element('p', {}, t(hasFailed ? 'answer.failed' : usual, facts));
      if (lines === undefined) return [sentence];
      const extent = element('p', {}, t(isWhole ? 'basis.whole' : 'basis.part'));
      return [
        sentence,
        ...(lines ? [element('pre', {}, lines)] : []),
        ...(isWhole === undefined ? [] : [extent]),
      ];
    }),
  ];
}
