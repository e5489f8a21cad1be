// Shows below a step what the reader got, if that was with the values that the step has now.
import { findResult, isDone, listAwaited, type Visit } from '../../../runner/incident/index.ts';
import { element, setChildren, withCode } from '../dom.ts';
import { describeNext } from './next.ts';
import { createQuestions } from './question.ts';
import type { StepView } from './step-view.ts';
import { formatClock, t } from './text.ts';

type Line = readonly (Node | string)[];

export function showResult(view: StepView): void {
  const { replay, session, file, steps, group, result } = view;
  const visit = findResult(replay, file, steps[0], view.offer);
  const last = replay.visits.findLast(
    ({ entry }) => entry.kind === 'copy' || entry.source !== 'reuse',
  );
  const { position, halt } = replay.standing;
  const isLast = last !== undefined && view.has(last);
  const leadsOn =
    isLast &&
    (isDone(last) || (last.entry.kind === 'copy' && last.isOutOfOrder && (position ?? halt)));
  const isHalted = halt !== undefined && (view.has(halt) || (isLast && isDone(last)));
  const lines = [
    ...(visit ? describeVisit(view, visit) : []),
    ...(leadsOn ? describeLast(last, visit) : []),
  ];
  group.ariaCurrent = view.isNext ? 'step' : null;
  const current = visit?.step.decision?.rows[visit.row ?? -1]?.via ?? visit?.row;
  for (const [index, row] of view.rows.entries())
    row.ariaCurrent = index === current ? 'true' : null;
  result.dataset['verdict'] = isHalted ? 'could not judge' : findVerdict(visit);
  setChildren(
    result,
    ...lines.map((line) => element('p', {}, ...line)),
    ...(isHalted ? describeHalt(view) : []),
    ...(leadsOn && !isHalted
      ? [element('p', { className: 'next' }, ...describeNext(session, replay))]
      : []),
  );
}

/** A row may well be bad news, so it is not green. */
function findVerdict(visit: Visit | undefined): string {
  if (visit?.entry.kind !== 'result') return '';
  if (visit.entry.outcome === 'fail') return 'failed';
  return isDone(visit) && visit.row === undefined ? 'passed' : '';
}

function describeVisit(
  { remarks }: StepView,
  { entry, step, row, variables }: Visit,
): readonly Line[] {
  if (entry.kind !== 'result' || entry.outcome === 'skip') return [];
  const lead = (text: string) => element('strong', {}, `${text} `);
  if (entry.outcome === 'unjudged')
    return remarks.length > 0
      ? [withCode(remarks.join(' ')), [t('result.notes')]]
      : [[t('result.unjudged')]];
  if (entry.outcome === 'fail')
    return [
      [lead(t('result.failed')), ...withCode(remarks.join(' '))],
      [t(step.eventually ? 'result.repeat' : 'result.stuck')],
    ];
  const isJudged = entry.source === 'paste' && row === undefined;
  const captured = Object.entries(entry.captured ?? {}).filter(
    ([name, value]) => variables[name] === value,
  );
  return [
    [
      isJudged ? lead(t('result.passed')) : '',
      t('result.done', { time: formatClock(entry.at) }),
      ...captured.flatMap((pair) =>
        withCode(` ${t('result.captured', { value: pair.join('=').replaceAll('`', "'") })}`),
      ),
    ],
    // Output that the reader has not pasted is new to them.
    ...(entry.source === 'runner' && entry.output ? [[element('samp', {}, entry.output)]] : []),
    ...remarks.map((text) => [text]),
  ];
}

function describeLast({ entry, before }: Visit, shown: Visit | undefined): readonly Line[] {
  if (entry.kind === 'copy') return [[t('result.outOfOrder')]];
  const values = Object.values(before.position?.elements ?? {}).join(', ');
  return shown || !values ? [] : [[t('result.doneFor', { values })]];
}

function describeHalt(view: StepView): readonly Node[] {
  const { session, replay, page, rows } = view;
  const awaited = listAwaited(replay.standing);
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
    element('p', {}, element('strong', {}, ...withCode(replay.standing.halt?.reason ?? ''))),
    element(
      'p',
      { className: 'next' },
      ...links.flatMap((link) => [link, '. ']),
      t('next.handOver'),
    ),
  ];
}
