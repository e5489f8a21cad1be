// The box in which a reader pastes the output of a step.
import { answerWithOutput, type Objection } from '../../../runner/incident/log/index.ts';
import { element } from '../dom.ts';
import type { StepView } from './step-view.ts';
import { t } from './text.ts';

export function createPaste(view: StepView): HTMLElement {
  const box = element('textarea', {
    rows: 2,
    spellcheck: false,
    autocomplete: 'off',
    ariaLabel: t('answer.output'),
    placeholder: t('answer.private'),
  });
  const button = element('button', { type: 'button' }, t('answer.check'));
  const fold = element(
    'details',
    { className: 'paste' },
    element('summary', {}, t('answer.paste')),
  );
  let isBusy = false;
  const judge = async (): Promise<void> => {
    if (isBusy || demandList(view)) return;
    isBusy = true;
    fold.open = await takeOutput(view, box);
    isBusy = false;
    view.focusResult();
  };
  button.addEventListener('click', judge);
  // Half-typed output would fill in half a name.
  box.addEventListener(
    'input',
    (event) => (event as InputEvent).inputType === 'insertFromPaste' && judge(),
  );
  // A phone lays out every text field, also that of a distant step.
  const fill = () => box.isConnected || fold.append(box, button);
  fold.addEventListener('toggle', fill);
  let wasNext = false;
  view.page.watch(() => {
    const { isNext } = view;
    if (isNext) fill();
    if (isNext !== wasNext) fold.open = isNext;
    wasNext = isNext;
  });
  return fold;
}

/** Does what a reader does who pastes this text into the box of the next step. */
export function pasteText({ group }: StepView, text: string): void {
  const box = group.querySelector<HTMLTextAreaElement>('.paste textarea');
  if (box === null) return;
  box.value = text;
  box.dispatchEvent(new InputEvent('input', { inputType: 'insertFromPaste' }));
}

/** Returns whether the reader is likely to paste again. */
async function takeOutput(view: StepView, box: HTMLTextAreaElement): Promise<boolean> {
  const object = (objection: string): true => {
    view.objection = objection;
    view.page.refresh();
    return true;
  };
  try {
    const answer = await answerWithOutput(view.replay, view, box.value);
    // The next paste must not be added to this one. The log has the text.
    box.value = '';
    if (answer.objection) return object(describeObjection(answer.objection));
    view.objection = '';
    view.remarks = [
      ...answer.problems.map((text) => `${text}.`),
      ...answer.secrets.map((name) => t('result.secret', { name })),
    ];
    view.session.append(view.file, ...answer.entries);
    return answer.entries[0]?.outcome !== 'pass';
  } catch (error) {
    return object(`${t('result.error')} ${(error as Error).message}`);
  }
}

function describeObjection(objection: Objection): string {
  return objection.kind === 'layout'
    ? t('paste.layout', { reset: objection.reset })
    : t(`paste.${objection.kind}`);
}

/** A step of a loop cannot be answered before its list is known. */
export function demandList({ offer, group }: StepView): boolean {
  if (offer.cursor.halt) group.querySelector<HTMLElement>('.is-missing input')?.focus();
  return offer.cursor.halt !== undefined;
}
