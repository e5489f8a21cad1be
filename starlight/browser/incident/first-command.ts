// Offers the first command in the bar, because the explanation above it can fill the first screen.
import { classOf } from '../../../runner/incident/log/index.ts';
import { element } from '../dom.ts';
import { findStepElement } from './navigation.ts';
import type { Session } from './session.ts';
import { t } from './text.ts';
import { listUnread } from './unread.ts';

export function createFirstCommand(session: Session): HTMLElement {
  const button = element('button', { type: 'button', className: 'incident-first' });
  button.addEventListener('click', () => findCopyButton(session)?.click());
  session.watch(() => {
    button.hidden = findCopyButton(session) === undefined;
    button.textContent = t(
      session.current?.visits.length ? 'incident.firstCopied' : 'incident.copyFirst',
    );
  });
  return button;
}

/** A command is offered out of its place only if it changes nothing, and if nothing has to be read or typed first. */
function findCopyButton(session: Session): HTMLElement | undefined {
  const replay = session.current;
  const position = replay?.cursor.position;
  if (replay === undefined || position === undefined || session.isDemo) return undefined;
  if (replay.visits.some(({ entry, step }) => entry.kind === 'result' || step !== position.step))
    return undefined;
  if (classOf(position.step) !== 'read-only' || position.step.warning !== undefined)
    return undefined;
  if (listUnread(session, replay).length > 0) return undefined;
  const selector = ':scope:not(.lacks-value, .is-locked) .is-command .copy button';
  return findStepElement(session, position)?.querySelector<HTMLElement>(selector) ?? undefined;
}
