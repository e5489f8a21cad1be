// Shows below a step its state, and what the reader got.
import {
  findMissingProgram,
  isDone,
  type LoggedVisit,
  listAwaited,
  type StepStatus,
} from '../../../runner/incident/log/index.ts';
import { describeMeaning } from '../../text/row-meaning.ts';
import { element, setChildren, withCode } from '../dom.ts';
import { describeDoubt, findMatchedRow } from './doubts.ts';
import { describeNext } from './next.ts';
import { showOwnOutput } from './own-output.ts';
import { createQuestions } from './question.ts';
import { readRowIndex, type StepView } from './step-view.ts';
import { formatClock, quoteValues, t } from './text.ts';

type Line = readonly (Node | string)[];

export function showResult(view: StepView): void {
  const { replay, session, status, group, result } = view;
  group.ariaCurrent = view.isNext ? 'step' : null;
  const visit = status.state === 'outdated' || status.state === 'undone' ? undefined : status.visit;
  showOwnOutput(view, view.objection ? undefined : visit, visit && findMatchedRow(visit));
  if (view.objection) {
    result.dataset['verdict'] = 'could not judge';
    setChildren(result, element('p', {}, ...withCode(view.objection)));
    return;
  }
  const last = replay.visits.findLast(
    ({ entry }) => entry.kind === 'copy' || entry.source !== 'reuse',
  );
  const { position, halt } = replay.cursor;
  const isLast = last !== undefined && view.has(last);
  const leadsOn =
    isLast &&
    (isDone(last) || (last.entry.kind === 'copy' && last.isOutOfOrder && (position ?? halt)));
  const isHalted = halt !== undefined && (view.has(halt) || (isLast && isDone(last)));
  const lines = [
    ...(visit ? describeVisit(view, visit) : []),
    ...describeState(status),
    ...(leadsOn ? describeLast(last, visit) : []),
  ];
  markRow(view, visit);
  result.dataset['verdict'] = isHalted ? 'could not judge' : findVerdict(status);
  setChildren(
    result,
    ...lines.map((line) => element('p', {}, ...line)),
    ...(isHalted ? describeHalt(view) : []),
    ...(leadsOn && !isHalted
      ? [element('p', { className: 'next' }, ...describeNext(session, replay))]
      : []),
  );
}

/** A row of a shared table that this page does not show is marked by the row that stands for it. */
function markRow({ rows }: StepView, visit: LoggedVisit | undefined): void {
  const find = (index: number | undefined) => rows.find((row) => readRowIndex(row) === index);
  const current = find(visit?.row) ?? find(visit?.step.decision?.rows[visit.row ?? -1]?.via);
  for (const row of rows) row.ariaCurrent = row === current ? 'true' : null;
}

/** A row may well be bad news, so it is not green. */
function findVerdict({ state, visit }: StepStatus): string {
  if (state === 'failed') return 'failed';
  if (state === 'passed') return visit?.row === undefined ? 'passed' : '';
  return state === 'open' || state === 'outdated' || state === 'stopped' ? 'could not judge' : '';
}

/** Says what the result alone does not. */
function describeState({ state, cause, values = {} }: StepStatus): readonly Line[] {
  if (cause) return [[t(`result.after.${cause}`)]];
  if (state === 'outdated')
    return [withCode(t('result.outdated', { values: quoteValues(values) }))];
  const isTold = state === 'skipped' || state === 'undone' || state === 'postponed';
  return isTold ? [[t(`result.${state}`)]] : [];
}

function describeVisit(view: StepView, visit: LoggedVisit): readonly Line[] {
  const { entry, step } = visit;
  const { remarks } = view;
  if (entry.kind !== 'result' || entry.outcome === 'skip' || step.isForLater) return [];
  if (entry.outcome === 'pass') return [describePass(visit), ...remarks.map((text) => [text])];
  const program = findMissingProgram(entry.output ?? '', step.code);
  if (program !== undefined) return describeMissing(view, program);
  if (entry.outcome === 'fail')
    return [
      [element('strong', {}, `${t('result.failed')} `), ...withCode(remarks.join(' '))],
      [t(step.eventually ? 'result.repeat' : 'result.stuck')],
    ];
  const question = describeDoubt(view, visit);
  if (question.length > 0) return question;
  if (remarks.length === 0) return [[t('result.unjudged')]];
  return [withCode(remarks.join(' ')), [t('result.notes')]];
}

function describeMissing({ page }: StepView, program: string): readonly Line[] {
  const href = page.root.querySelector('[data-setup]')?.getAttribute('data-setup');
  return [
    [element('strong', {}, ...withCode(t('result.notFound', { program })))],
    ...(href ? [[element('a', { href }, t('result.setup'))]] : []),
  ];
}

function describePass({ entry, step, row, variables, before }: LoggedVisit): Line {
  if (entry.kind !== 'result') return [];
  const isChecked = entry.source !== 'click';
  const meaning = describeMeaning(step.decision?.rows[row ?? -1]?.cells[1]);
  const checked = t(row === undefined ? 'result.passed' : 'result.matches');
  const lead = meaning || (isChecked ? checked : t('result.done', { time: formatClock(entry.at) }));
  const learned = Object.entries(entry.captured ?? {})
    .filter(([name, value]) => variables[name] === value && before.variables[name] !== value)
    .map((pair) => ` ${t('result.captured', { value: pair.join('=').replaceAll('`', "'") })}`);
  return [element('strong', {}, ...withCode(lead)), ...learned.flatMap(withCode)];
}

function describeLast(
  { entry, before }: LoggedVisit,
  shown: LoggedVisit | undefined,
): readonly Line[] {
  if (entry.kind === 'copy') return [[t('result.outOfOrder')]];
  const values = Object.values(before.position?.elements ?? {}).join(', ');
  return shown || !values ? [] : [[t('result.doneFor', { values })]];
}

function describeHalt(view: StepView): readonly Node[] {
  const { session, replay, page, rows } = view;
  const awaited = listAwaited(replay.cursor);
  if (awaited.length > 0) {
    const questions = awaited.map(({ file, name }) => {
      const parameter = session.library
        .getPage(file)
        .runbook?.parameters.find((each) => each.name === name);
      return { parameter: parameter ?? { name }, about: parameter?.description };
    });
    const form = createQuestions(questions, (values) => {
      session.append(
        view.file,
        ...awaited.map((each) => ({
          kind: 'value' as const,
          ...each,
          value: values[each.name] ?? '',
        })),
      );
      view.focusResult();
    });
    return [element('strong', {}, t('next.waiting')), form];
  }
  const own = rows.find((row) => row.ariaCurrent)?.querySelectorAll('a:not(.row-link)') ?? [];
  const href = page.root.querySelector('[data-escalation]')?.getAttribute('data-escalation');
  const links = [
    ...Array.from(own, (link) => link.cloneNode(true)),
    ...(href ? [element('a', { href }, t('next.escalate'))] : []),
  ];
  return [
    element('p', {}, element('strong', {}, ...withCode(replay.cursor.halt?.reason ?? ''))),
    element(
      'p',
      { className: 'next' },
      ...links.flatMap((link) => [link, '. ']),
      t('next.handOver'),
    ),
  ];
}
