// Decides which incident a tab is in. A page joins one only by a link of that incident, by a link that its diagnosis has
// printed, or because the reader chooses it.
import {
  agreesWith,
  classOf,
  decodeIncident,
  type Entry,
  findHeading,
  type Incident,
  incidentFragment,
  incidentLimits,
  isOver,
  listLinkedValues,
  listSubjects,
  listUnfinished,
  Replay,
  readIncidentText,
  relocateIncident,
  type SharedIncident,
  stepsBelow,
} from '../../../runner/incident/log/index.ts';
import { element } from '../dom.ts';
import type { RunbookPage } from '../page.ts';
import { findTarget } from '../tabs.ts';
import type { Values } from '../values.ts';
import { goToNext } from './navigation.ts';
import type { Session } from './session.ts';
import { findLastUse, isClosed, isRecent, listIncidents, readIncident } from './store.ts';
import { formatClock, t } from './text.ts';

export async function openIncident(session: Session, page: RunbookPage): Promise<void> {
  const url = new URL(location.href);
  if (url.hash.startsWith(incidentFragment)) {
    history.replaceState(null, '', url.pathname);
    return importIncident(session, page, () => decodeIncident(url.hash));
  }
  const linked = url.searchParams.get('incident');
  const id: string | undefined = linked ?? history.state?.incident;
  const stored = id ? readIncident(id) : undefined;
  url.searchParams.delete('incident');
  if (linked) history.replaceState(history.state, '', url);
  const hasValues = Object.keys(page.link.values).length > 0;
  if (id && stored && mayContinue(session, page, stored, linked !== null)) {
    session.open(stored, id);
    // A link for another day has values, and leads to its section.
    if (linked && hasValues) takeLink(session, page);
    session.notice = describeReturn(stored);
    return;
  }
  if (history.state?.alert || hasValues) beginOrJoin(session, page);
  else if (id && !stored) session.notice = t('incident.unknown');
  else beginAtFix(session, page);
}

/** A link from a finished procedure to another one begins a new log, and so does one with other values. */
function mayContinue(
  { library }: Session,
  { file, link }: RunbookPage,
  incident: Incident,
  isLinked: boolean,
): boolean {
  if (isClosed(incident) || !library.pages.has(incident.file)) return false;
  if (!isLinked) return true;
  const replay = new Replay(library, incident);
  const isOwn = incident.file === file || replay.visits.some((visit) => visit.file === file);
  return (isOwn || !isOver(replay)) && agreesWith(replay, file, link.values);
}

/** Gives the open incident what the page's link adds to it. */
function takeLink(session: Session, page: RunbookPage): void {
  const jumps = listJumps(session, page);
  const replay = session.getReplay(page.file);
  const values = jumps.length > 0 ? listLinkedValues(replay, page.file, page.link.values) : [];
  // A new value may lead back to an earlier step, so the jump is repeated.
  session.append(page.file, ...jumps, ...values, ...(values.length > 0 ? jumps : []));
}

/**
 * A diagnosis also prints links without values. One that comes from outside the site, and leads to a fix with a
 * destructive step, begins there, so that the page does not ask for the diagnosis again.
 */
function beginAtFix(session: Session, { file }: RunbookPage): void {
  const page = session.library.getPage(file);
  const heading = findHeading(page, findTarget()?.id ?? '');
  const steps = heading ? stepsBelow(page, heading) : [];
  const [first] = steps;
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  // With a router, the document may have been loaded for another page of the site.
  const isFromSite =
    URL.parse(document.referrer)?.origin === location.origin ||
    URL.parse(navigation?.name ?? '')?.pathname !== location.pathname;
  if (first?.remedy === undefined || isFromSite || navigation?.type !== 'navigate') return;
  if (steps.some((step) => classOf(step) === 'destructive'))
    session.append(file, { kind: 'jump', file, step: first.id });
}

function beginOrJoin(session: Session, page: RunbookPage): void {
  const jumps = listJumps(session, page);
  const isForFix = jumps.length > 0 && !history.state?.alert;
  const [own, ...others] = isForFix
    ? listIncidents().filter(
        ({ incident }) =>
          hasPrinted(session, incident, page.link.values) || awaitsLink(session, incident, page),
      )
    : [];
  if (own === undefined || others.length > 0) {
    session.append(page.file, ...jumps);
    return;
  }
  session.open(own.incident, own.id);
  takeLink(session, page);
  session.notice = t('incident.joined');
}

/** Whether a link with these values is likely to come from the diagnosis that the reader has just run in this incident. */
function hasPrinted({ library }: Session, incident: Incident, values: Values): boolean {
  if (!isRecent(incident, 1) || !library.pages.has(incident.file)) return false;
  const { cursor, visits } = new Replay(library, incident);
  const hasDiagnosed = visits.at(-1)?.step.decision !== undefined;
  const agrees = Object.entries(values).every(([name, value]) => cursor.variables[name] === value);
  return hasDiagnosed && agrees && cursor.position !== undefined;
}

/** Whether it is postponed work of this page, and the link for its other day has been kept as a bookmark. */
function awaitsLink({ library }: Session, incident: Incident, page: RunbookPage): boolean {
  if (incident.file !== page.file || isClosed(incident)) return false;
  const replay = new Replay(library, incident);
  const { values } = page.link;
  const hasSubject = listSubjects(replay).every((subject) =>
    Object.values(values).includes(subject),
  );
  const isPostponed = listUnfinished(replay).some(({ state }) => state === 'postponed');
  return isPostponed && hasSubject && agreesWith(replay, page.file, values);
}

/** A link with values and the anchor of a section, such as one that a diagnosis prints, begins there. */
function listJumps({ library }: Session, { file, link }: RunbookPage) {
  const page = library.getPage(file);
  const heading = Object.keys(link.values).length > 0 && findHeading(page, findTarget()?.id ?? '');
  const steps = heading ? stepsBelow(page, heading).slice(0, 1) : [];
  return steps.map(({ id }) => ({ kind: 'jump' as const, file, step: id }));
}

async function importIncident(
  session: Session,
  page: RunbookPage,
  read: () => Promise<SharedIncident>,
): Promise<void> {
  try {
    const files = [...session.library.pages.keys()];
    const { entries, ...start } = relocateIncident(await read(), files, page.file);
    const incident: Incident = {
      ...start,
      entries: [...entries, { kind: 'import', at: new Date().toISOString() }],
    };
    const own = listIncidents().find(
      (each) => !isClosed(each.incident) && continues(each.incident, incident),
    );
    session.notice = own ? t('incident.joined') : describeImport(incident);
    session.open(own?.incident ?? incident, own?.id);
    await goToNext(session);
  } catch (error) {
    session.notice = `${t('incident.unreadable')} ${(error as Error).message}`;
    session.refresh();
  }
}

/** Whether the stored incident has all that the imported one has, as it does when a reader opens a link for the second time. */
function continues(stored: Incident, imported: Incident): boolean {
  const name = ({ startedAt, file, labels }: Incident) => JSON.stringify([startedAt, file, labels]);
  const isKnown = ({ at, kind }: Entry, index: number) =>
    stored.entries[index]?.at === at && stored.entries[index].kind === kind;
  return name(stored) === name(imported) && imported.entries.slice(0, -1).every(isKnown);
}

function describeReturn(incident: Incident): string {
  if (isRecent(incident)) return describeImport(incident);
  return t('incident.old', { time: formatClock(findLastUse(incident)) });
}

function describeImport({ entries, startedAt }: Incident): string {
  const time = formatClock(entries.at(-2)?.at ?? startedAt);
  return entries.at(-1)?.kind === 'import' ? t('incident.imported', { time }) : '';
}

/** A link cannot put a message of its own here: the alert must be one of the page's. */
export function nameIncident({ library }: Session, { alert = '', file }: Incident): string {
  const { runbook, title } = library.getPage(file);
  return runbook?.alerts.includes(alert) ? alert : title;
}

export function createResumeButton(
  session: Session,
  { id, incident }: ReturnType<typeof listIncidents>[number],
): HTMLElement {
  const subjects = listSubjects(new Replay(session.library, incident));
  const name = [nameIncident(session, incident), ...subjects, formatClock(incident.startedAt)].join(
    ' · ',
  );
  const onclick = () => resumeIncident(session, id, incident);
  return element('button', { type: 'button', onclick }, t('incident.resume', { name }));
}

/** The page's link counts only if it agrees with the incident, so that its subject stays the same in every tab. */
export function resumeIncident(session: Session, id: string, known: Incident): void {
  const [page] = session.pages;
  const hasAlert = session.current?.incident.alert !== undefined;
  session.open(readIncident(id) ?? known, id);
  session.append(known.file, { kind: 'resume' });
  if (page && !hasAlert && agreesWith(session.getReplay(page.file), page.file, page.link.values))
    takeLink(session, page);
}

/** Below the page: this browser's earlier incidents, and a colleague's file. */
export function startChooser(session: Session, page: RunbookPage): void {
  const input = element('input', { type: 'file', accept: '.json,.jsonl' });
  const list = element('div');
  const fold = element(
    'details',
    { className: 'incident-chooser not-content print:hidden' },
    element('summary', {}, t('incident.others')),
    list,
    element('label', {}, `${t('incident.file')} `, input),
  );
  fold.addEventListener('toggle', () => {
    const known = listIncidents().filter(
      ({ incident }) => incident.entries.length > 0 && session.library.pages.has(incident.file),
    );
    list.replaceChildren(...known.slice(0, 20).map((each) => createResumeButton(session, each)));
  });
  input.addEventListener('change', async () => {
    for (const file of input.files ?? [])
      await importIncident(session, page, () => readIncidentFile(file));
    input.value = '';
  });
  page.root.querySelector('.other-forms')?.before(fold);
}

async function readIncidentFile(file: File): Promise<SharedIncident> {
  if (file.size > incidentLimits.bytes)
    throw new Error(`It is larger than ${incidentLimits.bytes / 1e6} MB.`);
  const bytes = await file.arrayBuffer();
  let text: string;
  try {
    text = new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    throw new Error('Save it as UTF-8.');
  }
  return readIncidentText(text);
}
