// Says in words, with links, what comes next.
import {
  findCleanup,
  findHoldAhead,
  listAwaited,
  type PlacedStep,
  type Position,
  type Replay,
} from '../../../runner/incident/log/index.ts';
import { element } from '../dom.ts';
import { nameHold } from './holds.ts';
import { addIncident, createStepLink, findStepElement } from './navigation.ts';
import type { Session } from './session.ts';
import { t } from './text.ts';
import { listUnread } from './unread.ts';

export function describeNext(session: Session, replay: Replay): readonly (Node | string)[] {
  const { position, halt } = replay.cursor;
  const lead = [element('strong', {}, t('next.lead')), ' '];
  const unread = listUnread(session, replay).flatMap(({ id, title }) => [
    element('a', { href: addIncident(session, `#${id}`) }, title),
    `, ${t('next.then')} `,
  ]);
  const hold = findHoldAhead(replay);
  if (hold)
    return [...lead, createStepLink(session, hold, t('next.held', { title: nameHold(hold) }))];
  if (position !== undefined)
    return [...lead, ...unread, createStepLink(session, position, nameNext(replay, position))];

  const first = halt ? undefined : findUntouchedStart(session, replay);
  if (first) return [...lead, createStepLink(session, first, first.step.title || first.step.id)];

  const cleanup = findCleanup(replay);
  const cleanupLink = cleanup ? [' ', createStepLink(session, cleanup, t('next.cleanup'))] : [];
  if (unread.length > 0) return [...lead, ...unread, t('next.last'), ...cleanupLink];
  const word = listAwaited(replay.cursor).length > 0 ? t('next.waiting') : t('next.stopped');
  return [
    halt ? createStepLink(session, halt, word) : element('strong', {}, t('next.end')),
    ...cleanupLink,
  ];
}

/** One procedure has ended, and the reader has opened another. Returns its first step. */
function findUntouchedStart(session: Session, replay: Replay): PlacedStep | undefined {
  const [page, other] = session.pages;
  if (page === undefined || other !== undefined) return undefined;
  const { file } = page;
  if (file === replay.incident.file || replay.visits.some((visit) => visit.file === file))
    return undefined;
  const step = replay.library
    .getProgram(file)
    .source.steps.find(
      (each) => !findStepElement(session, { file, step: each })?.closest('[data-tab][hidden]'),
    );
  return step && { file, step };
}

function nameNext(replay: Replay, position: Position): string {
  const { state } = replay.cursor;
  const { step, undoes, rounds } = position;
  const previous = replay.visits.findLast(({ entry }) => entry.kind === 'result');
  const page = replay.library.getPage(position.file).title;
  const title = step.title || page;
  let place = title;
  if (undoes) place = t('next.undo', { title, id: undoes.change.step });
  else if (state.stack.at(-1)?.findings.length) place = t('next.again', { title });
  else if (previous && previous.file !== position.file)
    place = t('next.elsewhere', { title, page });
  else if (previous?.step.title === step.title && previous.step.id !== step.id)
    place = t('next.further', { title });
  const words = [
    place,
    ...Object.entries(rounds).map(([name, round]) => describeRound(name, round)),
  ];
  return words.join(', ');
}

/** `node 2 of 3` */
export function describeRound(
  name: string,
  round: { readonly at: number; readonly of: number },
): string {
  return t('loop.round', { element: nameVariable(name), ...round });
}

/** `NEW_HOST` is `new host`. */
export function nameVariable(name: string): string {
  return name.toLowerCase().replaceAll('_', ' ');
}
