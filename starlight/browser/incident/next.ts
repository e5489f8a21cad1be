// Says in words, with links, what comes next.
import {
  findCleanup,
  listAwaited,
  type Position,
  type Replay,
} from '../../../runner/incident/log/index.ts';
import { element } from '../dom.ts';
import { addIncident, createStepLink } from './navigation.ts';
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
  if (position !== undefined)
    return [...lead, ...unread, createStepLink(session, position, nameNext(replay, position))];

  const cleanup = findCleanup(replay);
  const cleanupLink = cleanup ? [' ', createStepLink(session, cleanup, t('next.cleanup'))] : [];
  if (unread.length > 0) return [...lead, ...unread, t('next.last'), ...cleanupLink];
  const word = listAwaited(replay.cursor).length > 0 ? t('next.waiting') : t('next.stopped');
  return [
    halt ? createStepLink(session, halt, word) : element('strong', {}, t('next.end')),
    ...cleanupLink,
  ];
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
