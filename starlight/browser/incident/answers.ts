// The ways to answer a step: paste its output, click its row, or say that it is done.
import {
  answerWithClick,
  composeForPsql,
  describeField,
  findRepetition,
  findSuggestedChoice,
  hasFailed,
  isAskedForEach,
  isDone,
  isQuestion,
  listQuestions,
  refuseCapture,
} from '../../../runner/incident/log/index.ts';
import { all, element } from '../dom.ts';
import { openFolds } from '../folds.ts';
import type { Values } from '../values.ts';
import { createCauseChoice, listSharedCauses } from './cause-choice.ts';
import { overrideHolds } from './holds.ts';
import { goToNext, opensTab } from './navigation.ts';
import { createPaste, demandList } from './paste.ts';
import { createQuestions } from './question.ts';
import { readRowIndex, type StepView } from './step-view.ts';
import { t } from './text.ts';

export function startAnswers(view: StepView): void {
  const { group, session, file, rows } = view;
  const [{ id, language }] = view.steps;
  const isAsked = isQuestion(view.steps[0]);
  const hint = element('span', { className: 'answer-hint' });
  const done = element(
    'button',
    { type: 'button', ariaLabel: t(isAsked ? 'answer.giveOf' : 'answer.doneOf', { id }) },
    t(isAsked ? 'answer.give' : 'answer.done'),
  );
  const controls = element(
    'div',
    { className: 'answer not-content print:hidden' },
    language === 'text' ? '' : createPaste(view),
    rows.length > 0 ? hint : done,
  );
  group.querySelector('.step-details')?.before(view.ownOutput, view.result, controls);
  // In a loop, the second click of a double click would be about the next element.
  done.addEventListener(
    'click',
    ({ detail }) => detail < 2 && takeClick(view, controls, undefined),
  );
  for (const row of rows) row.addEventListener('click', (event) => takeRow(view, row, event));
  for (const button of all(group, '.is-command .copy button'))
    button.addEventListener('click', () => {
      const { missing, ...forShell } = view.offer.command;
      const forPsql = button.matches('.for-psql') && composeForPsql(view.steps[0], view.offer);
      const { text } = forPsql || forShell;
      // The button's own listener must read the command first.
      if (missing.length === 0)
        setTimeout(() => session.append(file, { kind: 'copy', file, step: id, command: text }));
    });
  // A question is about the output that it has followed.
  controls.querySelector('.paste')?.addEventListener('input', removeQuestions);
  let wasNext = false;
  view.page.watch(() => {
    if (view.isNext && !wasNext) openFolds(group);
    wasNext = view.isNext;
    const isRepeated = view.has(view.replay.cursor.position) && findRepetition(view.replay);
    hint.textContent = isAsked
      ? describeChoosing(view)
      : t(isRepeated ? 'answer.again' : 'answer.hint');
  });
}

function describeChoosing({ page, steps }: StepView): string {
  const choice = findSuggestedChoice(steps[0], page.link.labels);
  return choice === undefined ? t('answer.choose') : t('answer.suggested', { choice });
}

function takeRow(view: StepView, row: HTMLElement, event: MouseEvent): void {
  const target = event.target as Element;
  const isSelecting = !target.closest('a') && getSelection()?.isCollapsed === false;
  if (opensTab(event) || isSelecting || target.closest('.question, td:not(:last-child) a')) return;
  const last = view.replay.visits.findLast(
    ({ entry }) => entry.kind === 'result' && entry.source !== 'reuse',
  );
  // The values of an answer can be corrected by giving it again.
  const hasFields = isQuestion(view.steps[0]) && listQuestions(view, readRowIndex(row)).length > 0;
  const isChosen =
    !hasFields &&
    row.ariaCurrent === 'true' &&
    last !== undefined &&
    view.has(last) &&
    isDone(last);
  if (isChosen && view.replay.cursor.position === undefined) return;
  event.preventDefault();
  if (event.detail > 1) return;
  if (isChosen) void goToNext(view.session);
  else chooseRow(view, row.lastElementChild ?? row, readRowIndex(row));
}

/** A row that stands for a shared table asks for the cause, and then leads straight to its fix, as a paste does. */
function chooseRow(view: StepView, place: Element, index: number): void {
  const causes = listSharedCauses(view.steps.at(-1)?.decision?.rows ?? [], index);
  if (causes.length === 0) {
    takeClick(view, place, index);
    return;
  }
  const form = createCauseChoice(causes, (row) => takeClick(view, place, row));
  showQuestion(form, place);
}

/** Shows one question at a time, with a way to follow the row's link without answering. */
function showQuestion(form: HTMLFormElement, place: Element): void {
  removeQuestions();
  const href = place.querySelector('a')?.href;
  if (href) form.append(' ', element('a', { href }, t('answer.read')));
  place.append(form);
  form.querySelector<HTMLElement>('input, textarea, select')?.focus();
}

function removeQuestions(): void {
  for (const old of all(document, ':is(td, .answer) > .question')) old.remove();
}

/** A click that contradicts the reader's own output counts only after a second one, on another button. */
function takeClick(view: StepView, place: Element, row: number | undefined): void {
  if (demandList(view)) return;
  const [step] = view.steps;
  const check = hasFailed(view.replay, { file: view.file, step }, view.offer.cursor)
    ? step
    : view.holds.find(({ reason }) => reason === 'failed')?.step;
  if (check === undefined) {
    recordClick(view, place, row);
    return;
  }
  const form = element(
    'form',
    { className: 'question not-content print:hidden' },
    element(
      'p',
      {},
      element('strong', {}, t('answer.failed', { title: check.title || check.id })),
      ` ${t('answer.against')}`,
    ),
    // The second click of a double click on Done may land here.
    element('button', { onclick: ({ detail }) => detail < 2 }, t('answer.anyway')),
  );
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    overrideHolds(view);
    recordClick(view, place, row);
  });
  showQuestion(form, place);
  form.scrollIntoView({ block: 'nearest' });
}

function recordClick(view: StepView, place: Element, row: number | undefined): void {
  const { session, page, file, steps } = view;
  removeQuestions();
  const record = (captured: Values): void => {
    view.remarks = [];
    view.objection = '';
    session.append(file, ...answerWithClick(view.replay, view, row, captured));
    if (row !== undefined && view.replay.cursor.position) void goToNext(session);
    else view.focusResult();
  };
  const { variables, position } = view.offer.cursor;
  const isAsked = isQuestion(steps[0]);
  const takesLink = isAsked && !isAskedForEach(position?.rounds ?? {});
  const { entry } = view.status.visit ?? {};
  const earlier = (isAsked && entry?.kind === 'result' && entry.captured) || {};
  const questions = listQuestions(view, row).map((name) => ({
    parameter: page.parameters.find((each) => each.name === name) ?? { name },
    given:
      earlier[name] ?? (takesLink ? (page.link.values[name] ?? page.link.labels[name]) : undefined),
    suggestion: variables[name],
    ...describeField(steps, row, name),
    check: (value: string) => refuseCapture(steps, name, value, isAsked ? variables : undefined),
  }));
  const pasted =
    entry?.kind === 'result' && entry.outcome === 'unjudged' && row === undefined && entry.captured;
  if (questions.length === 0 || pasted) {
    record(pasted || {});
    return;
  }
  const form = createQuestions(questions, record);
  form.prepend(t(isAsked ? 'answer.yours' : 'answer.ask'));
  showQuestion(form, place);
}
