// Says in words, with links, what comes next.
import {
  findCleanup,
  findHoldAhead,
  listAwaited,
  listUnfinished,
  type Position,
  type Replay,
} from '../../../runner/incident/log/index.ts';
import { element } from '../dom.ts';
import { nameHold } from './holds.ts';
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
  const hold = findHoldAhead(replay);
  if (hold)
    return [...lead, createStepLink(session, hold, t('next.held', { title: nameHold(hold) }))];
  if (position !== undefined)
    return [...lead, ...unread, createStepLink(session, position, nameNext(replay, position))];

  const cleanup = findCleanup(replay);
  const cleanupLink = cleanup ? [' ', createStepLink(session, cleanup, t('next.cleanup'))] : [];
  if (halt) {
    const word = listAwaited(replay.cursor).length > 0 ? t('next.waiting') : t('next.stopped');
    return [createStepLink(session, halt, word), ...cleanupLink];
  }
  const before = unread.length > 0 ? [...lead, ...unread] : [];
  const [left] = listUnfinished(replay);
  if (left) {
    const text = t(`next.left.${left.state}`, { title: nameHold({ ...left, elements: {} }) });
    const word = element('strong', {}, t('next.unfinished'));
    return [...before, word, ' ', createStepLink(session, left, text), ...cleanupLink];
  }
  // An aside or a fix that no row has led to is not the page's own way to its end.
  if (replay.visits.at(-1)?.step.remedy !== undefined && !hasLedOn(replay))
    return [...before, element('strong', {}, t('next.sectionEnd')), ...cleanupLink];
  const end = unread.length > 0 ? t('next.last') : element('strong', {}, t('next.end'));
  return [...before, end, ...cleanupLink];
}

/** Returns whether a row of a main path has led on for good, and not only into a fix. */
function hasLedOn({ visits }: Replay): boolean {
  return visits.some(
    ({ step, row }) =>
      step.remedy === undefined && step.decision?.rows[row ?? -1]?.action === 'continue',
  );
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
