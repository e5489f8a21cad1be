// Decides which alerts get a diagnosis, and when. Whatever arrives, the work is bounded.

import {
  type AlertGroup,
  mostIncidents,
  type SortedAlerts,
  sortAlerts,
} from '../../incident/diagnose/incidents.ts';
import { nameIncident } from '../../incident/diagnose/title.ts';
import { createChangesReader } from '../../incident/diagnose/what-changed.ts';
import type { Alert, Notification } from '../../project/alerts/alert-labels.ts';
import { Digest } from './digest.ts';
import type { Inbox, SavedIncident } from './inbox.ts';
import { diagnoseIncident, type Job, type JobContext, longestMs } from './job.ts';
import { identifyAlert, Ledger } from './ledger.ts';
import type { NoticeKind } from './message.ts';

const mostOpen = 20;
/** For each page, so that one alert that floods or flaps leaves room for the others. */
const budget = { diagnoses: 30, windowMs: 10 * 60_000 };
/** Of one notification. Looking for a page that does not exist takes a millisecond. */
const mostNames = 100;

/** An incident that has seen so many receivers die may be what kills them. */
const mostStarts = 3;

const endedOrWaiting: readonly NoticeKind[] = ['resolved', 'partly_resolved', 'queued'];

interface OpenJob extends Job {
  readonly firing: Set<string>;
  readonly starts: number;
  /** Its name in the inbox. Undefined while it could not be saved. */
  file?: string | undefined;
  done?: Promise<void>;
}

interface Sorted extends SortedAlerts {
  /** The groups of alerts whose names are over the limit. */
  readonly rest: readonly (readonly Alert[])[];
}

export class Dispatcher {
  readonly #context: JobContext;
  readonly #inbox: Inbox;
  readonly #digest: Digest;
  readonly #ledger = new Ledger();
  readonly #open = new Set<OpenJob>();
  readonly #admitted = new Map<AlertGroup['page'], readonly number[]>();
  readonly #closing = new AbortController();

  constructor(context: JobContext, inbox: Inbox) {
    this.#inbox = inbox;
    this.#digest = new Digest(context.post);
    const post: JobContext['post'] = (message) => {
      // An old "resolved" must not follow the diagnosis of an alert that fires again, nor "queued" its result.
      if (endedOrWaiting.some((kind) => this.#digest.has(kind))) this.#digest.flush();
      context.post(message);
    };
    this.#context = { ...context, post };
  }

  /** Diagnoses what an earlier process has accepted, and has not finished. */
  resume(): void {
    this.#inbox.resume(({ alerts, starts }: SavedIncident) => {
      if (starts >= mostStarts) this.#mention('left_out', { alerts, subject: {} });
      else this.accept({ alerts, truncated: 0, groupKey: '' }, starts + 1);
    });
  }

  /** Returns whether all that waits for a diagnosis is on the disk. If it is not, it is diagnosed all the same. */
  accept(notification: Notification, starts = 1): boolean {
    this.#take(notification, starts);
    for (const job of this.#open)
      job.file ??= this.#inbox.save({ alerts: job.incident.alerts, starts: job.starts });
    this.#startJobs();
    return [...this.#open].every(({ file }) => file !== undefined);
  }

  #take({ alerts, truncated, groupKey }: Notification, starts: number): void {
    const { project, metrics } = this.#context;
    const now = performance.now();
    const rules = project.opened.settings.config.alerts;
    const ignored = rules && 'url' in rules ? (rules.without ?? []) : [];
    const postponed = alerts.filter((alert) => this.#ledger.isPostponed(alert));
    const news = alerts.filter((alert) => this.#ledger.note(alert, now));
    metrics.countAlerts('repeated', alerts.length - news.length);
    const wanted = news.filter(({ labels }) => !ignored.includes(labels['alertname'] ?? ''));
    metrics.countAlerts('no_page', news.length - wanted.length);
    const due = new Set([...wanted.filter(({ isFiring }) => isFiring), ...postponed]);
    const firing = this.#sort([...due]);
    for (const incident of firing.incidents) this.#ledger.assign(incident);
    this.#resolve(wanted.filter(({ isFiring }) => !isFiring));
    this.#admit(firing, now, starts);
    const cut = { labels: { groupKey, truncated: `${truncated}` }, isFiring: true, startsAt: '' };
    if (truncated === 0 || !(this.#ledger.note(cut, now) || news.length > 0)) return;
    metrics.countAlerts('truncated', truncated);
    this.#digest.add(
      'truncated',
      truncated,
      () => `group of ${nameIncident({ alerts, subject: {} }, project)}`,
    );
  }

  /** Unfinished diagnoses post what they have. */
  async close(): Promise<void> {
    this.#closing.abort();
    for (const { stop } of this.#open) stop.abort();
    while (this.#open.size > 0) await Promise.all([...this.#open].map(({ done }) => done));
    this.#digest.flush();
  }

  #sort(alerts: readonly Alert[]): Sorted {
    const { project } = this.#context;
    const groups = [...Map.groupBy(alerts, ({ labels }) => labels['alertname']).values()];
    return {
      ...sortAlerts(groups.slice(0, mostNames).flat(), project, project.planning.given),
      rest: groups.slice(mostNames),
    };
  }

  #resolve(alerts: readonly Alert[]): void {
    const keys = alerts.map(identifyAlert);
    for (const { firing, stop } of this.#open) {
      for (const key of keys) firing.delete(key);
      if (firing.size === 0) stop.abort('resolved');
    }
    if (alerts.length === 0) return;
    const isOpen = this.#ledger.listOpen();
    for (const incident of this.#sort(alerts).incidents) {
      if (!isOpen(incident)) this.#mention('resolved', incident);
      else
        for (const alert of incident.alerts)
          this.#mention('partly_resolved', describeAlone(alert, incident));
    }
  }

  #admit({ incidents, withoutPage, rest }: Sorted, receivedAt: number, starts: number): void {
    const { project, metrics } = this.#context;
    let readChanges: Job['readChanges'] | undefined;
    for (const incident of incidents) {
      if (!this.#takeRoom(incident, receivedAt)) {
        this.#leaveOut(incident);
        continue;
      }
      this.#ledger.setPostponed(incident.alerts, false);
      metrics.countAlerts('accepted', incident.alerts.length);
      const isQueued = this.#open.size >= mostIncidents;
      if (isQueued) this.#mention('queued', incident);
      readChanges ??= createChangesReader(project, this.#limitTime());
      const firing = new Set(incident.alerts.map(identifyAlert));
      this.#open.add({
        incident,
        receivedAt,
        isQueued,
        readChanges,
        firing,
        starts,
        stop: new AbortController(),
      });
    }
    for (const { alerts } of withoutPage) {
      this.#ledger.setPostponed(alerts, false);
      this.#mention('no_page', { alerts, subject: {} });
    }
    for (const alerts of rest) this.#leaveOut({ alerts, subject: {} });
  }

  /** The chat hears of it once, however often it comes again. */
  #leaveOut(incident: Omit<AlertGroup, 'page'>): void {
    const alerts = this.#ledger.setPostponed(incident.alerts, true);
    if (alerts.length > 0) this.#mention('left_out', { ...incident, alerts });
  }

  #limitTime(): AbortSignal {
    return AbortSignal.any([AbortSignal.timeout(longestMs), this.#closing.signal]);
  }

  #takeRoom({ page }: AlertGroup, now: number): boolean {
    const recent = (this.#admitted.get(page) ?? []).filter((at) => now - at < budget.windowMs);
    const same = [...this.#open].filter(({ incident }) => incident.page === page);
    if (
      this.#open.size >= mostOpen ||
      same.length >= mostIncidents ||
      recent.length >= budget.diagnoses
    )
      return false;
    this.#admitted.set(page, [...recent, now]);
    return true;
  }

  #startJobs(): void {
    for (const job of [...this.#open].slice(0, mostIncidents))
      job.done ??= diagnoseIncident(job, this.#context).finally(() => {
        this.#open.delete(job);
        if (job.file !== undefined) this.#inbox.remove(job.file);
        this.#startJobs();
      });
  }

  #mention(kind: NoticeKind, incident: Omit<AlertGroup, 'page'>): void {
    const { metrics, project } = this.#context;
    if (kind !== 'queued')
      metrics.countAlerts(kind === 'partly_resolved' ? 'resolved' : kind, incident.alerts.length);
    this.#digest.add(kind, incident.alerts.length, () => nameIncident(incident, project));
  }
}

/** Only its other labels tell an alert from the rest of its incident. */
function describeAlone(alert: Alert, { subject }: AlertGroup): Omit<AlertGroup, 'page'> {
  const { severity, job: _, ...others } = alert.labels;
  return { alerts: [alert], subject: { ...subject, ...(severity && { severity }), ...others } };
}
