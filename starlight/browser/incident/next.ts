// Says in words, with links, what comes next.
import { findCleanup, listAwaited, type Replay } from '../../../runner/incident/index.ts';
import { element } from '../dom.ts';
import { createStepLink } from './navigation.ts';
import type { Session } from './session.ts';
import { t } from './text.ts';

export function describeNext(session: Session, replay: Replay): readonly (Node | string)[] {
  const { position, halt, state } = replay.standing;
  if (position === undefined) {
    const cleanup = findCleanup(replay);
    const word = listAwaited(replay.standing).length > 0 ? t('next.waiting') : t('next.stopped');
    return [
      halt ? createStepLink(session, halt, word) : element('strong', {}, t('next.end')),
      ...(cleanup ? [' ', createStepLink(session, cleanup, t('next.cleanup'))] : []),
    ];
  }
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
  return [
    element('strong', {}, t('next.lead')),
    ' ',
    createStepLink(session, position, words.join(', ')),
  ];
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
