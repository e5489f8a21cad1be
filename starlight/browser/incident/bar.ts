// The bar at the bottom: which incident this is, what it is about, what comes next, and its log.
import {
  agreesWith,
  encodeIncident,
  isOpenWork,
  isOver,
  listSubjects,
  omitSecrets,
  Replay,
  shareIncident,
  writeLog,
} from '../../../runner/incident/log/index.ts';
import { element, setChildren } from '../dom.ts';
import { createFirstCommand } from './first-command.ts';
import { drawLog } from './log-view.ts';
import { describeNext } from './next.ts';
import { createResumeButton, nameIncident } from './open.ts';
import { createLogForms } from './people.ts';
import { describeProgress } from './progress.ts';
import type { Session } from './session.ts';
import { isRecent, listIncidents } from './store.ts';
import { t } from './text.ts';

export function startBar(session: Session): void {
  const name = element('span', { className: 'incident-name' });
  const progress = element('span', { className: 'incident-progress' });
  const next = element('span', { className: 'incident-next' });
  const notice = element('span', { className: 'incident-notice', role: 'status' });
  const other = element('span', { className: 'incident-notice' });
  const log = createLog(session);
  const bar = element(
    'section',
    { className: 'incident not-content print:hidden', ariaLabel: t('incident.name') },
    notice,
    other,
    element('span', { className: 'incident-place' }, progress, name),
    element('span', {}, next, ' ', createFirstCommand(session)),
    log,
  );
  document.querySelector('main')?.append(bar);
  session.watch(() => {
    const replay = session.current;
    const isOutdated = replay?.incident.entries.some(
      (entry) => entry.kind === 'result' && !replay.byEntry.has(entry),
    );
    notice.textContent = [
      session.notice,
      !session.isSaved && t('incident.unsaved'),
      isOutdated && t('incident.outdated'),
    ]
      .filter(Boolean)
      .join(' ');
    setChildren(other, ...(replay?.visits.length || session.isDemo ? [] : offerOther(session)));
    name.textContent = replay
      ? [...new Set([nameIncident(session, replay.incident), ...listSubjects(replay)])].join(' · ')
      : '';
    progress.textContent = describeProgress(session);
    setChildren(next, ...(replay ? describeNext(session, replay) : []));
    log.hidden = !replay;
    bar.hidden = !replay && !notice.textContent && !other.textContent;
  });
}

/** The latest unfinished incident that the page's link agrees with. After an alert's link, only one about the same alert. */
function offerOther(session: Session): readonly Node[] {
  const { library, current, pages } = session;
  const found = listIncidents().find(({ id, incident }) => {
    if (id === session.id || !isRecent(incident) || !library.pages.has(incident.file)) return false;
    // Somebody who has only looked at an alert's page has nothing to continue.
    if (incident.entries.length === 0) return false;
    const { alert, labels } = current?.incident ?? {};
    const isSame =
      incident.alert === alert && JSON.stringify(incident.labels) === JSON.stringify(labels);
    if (alert && !isSame) return false;
    const replay = new Replay(library, incident);
    // A page offers its own planned work below its title.
    if (isOpenWork(replay) && pages.some(({ file }) => file === incident.file)) return false;
    return (
      !isOver(replay) && pages.every(({ file, link }) => agreesWith(replay, file, link.values))
    );
  });
  return found ? [createResumeButton(session, found)] : [];
}

function createLog(session: Session): HTMLElement {
  const list = element('ol', { tabIndex: 0, ariaLabel: t('incident.log') });
  const text = element('textarea', {
    readOnly: true,
    hidden: true,
    ariaLabel: t('incident.copyLog'),
  });
  const status = element('span', { role: 'status' });
  const copy = async (copied: string): Promise<void> => {
    try {
      await navigator.clipboard.writeText(copied);
      status.textContent = t('incident.copied');
    } catch {
      // A site without HTTPS has no clipboard.
      text.value = copied;
      text.hidden = false;
      text.select();
      status.textContent = t('incident.selected');
    }
  };
  const actions: Record<string, (replay: Replay) => unknown> = {
    [t('incident.copyLog')]: (replay) => copy(writeLog(replay, location.origin)),
    [t('incident.copyLink')]: async (replay) =>
      copy(location.href.replace(/[?#].*/, '') + (await encodeIncident(shareIncident(replay)))),
    [t('incident.save')]: saveFile,
    [t('incident.back')]: ({ incident }) => session.append(incident.file, { kind: 'back' }),
    [t('incident.deletePastes')]: () => session.deletePastes(),
    [t('incident.close')]: ({ incident }) => {
      session.append(incident.file, { kind: 'close' });
      history.replaceState(null, '', location.pathname);
      location.reload();
    },
  };
  const buttons = Object.entries(actions).map(([label, act]) =>
    element(
      'button',
      // A double click must not take back two answers.
      {
        type: 'button',
        onclick: ({ detail }) => detail < 2 && session.current && act(session.current),
      },
      label,
    ),
  );
  const summary = element('summary', {}, t('incident.log'));
  const fold = element(
    'details',
    { className: 'incident-log' },
    summary,
    element('div', {}, list, ...createLogForms(session), text, ...buttons, status),
  );
  const show = (): void => {
    status.textContent = '';
    text.hidden = true;
    if (!fold.open || !session.current) return;
    list.replaceChildren(...drawLog(writeLog(session.current, location.origin)));
    list.scrollTop = list.scrollHeight;
  };
  fold.addEventListener('toggle', show);
  fold.addEventListener('keydown', ({ key }) => {
    if (key !== 'Escape') return;
    fold.open = false;
    summary.focus();
  });
  session.watch(show);
  return fold;
}

function saveFile({ incident }: Replay): void {
  const href = URL.createObjectURL(
    new Blob([JSON.stringify(omitSecrets(incident), null, 2)], { type: 'application/json' }),
  );
  element('a', {
    href,
    download: `incident-${incident.startedAt.slice(0, 16).replace(':', '')}.json`,
  }).click();
}
