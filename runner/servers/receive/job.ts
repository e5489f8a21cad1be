// Diagnoses one incident. If that takes long, what is known so far is posted first.
import { setImmediate as yieldTurn } from 'node:timers/promises';
import { describeBug, isHostTrouble, isUserError } from '../../errors.ts';
import type { Diagnosis } from '../../incident/diagnose/diagnosis.ts';
import type { AlertGroup } from '../../incident/diagnose/incidents.ts';
import { Inquiry } from '../../incident/diagnose/inquiry.ts';
import { maskText, type Project } from '../../incident/diagnose/project.ts';
import { summarizeDiagnosis } from '../../incident/diagnose/summary.ts';
import { nameIncident } from '../../incident/diagnose/title.ts';
import type { ChangesReader } from '../../incident/diagnose/what-changed.ts';
import { findPageUrl } from '../../project/pages/page-url.ts';
import { formatTime } from '../../results/report/format-time.ts';
import type { Message } from './message.ts';
import type { Log, Metrics } from './metrics.ts';

export interface Job {
  readonly incident: AlertGroup;
  readonly receivedAt: number;
  /** A notice has said that it waits. */
  readonly isQueued: boolean;
  readonly readChanges: ChangesReader;
  /** With the reason `resolved`, nothing more is posted. */
  readonly stop: AbortController;
}

export interface JobContext {
  readonly project: Project;
  readonly metrics: Metrics;
  readonly log: Log;
  readonly post: (message: Message) => void;
}

/** Leaves four of the promised 15 seconds for the post. */
const firstMessageMs = 11_000;
export const longestMs = 180_000;

/** Never rejects. */
export async function diagnoseIncident(job: Job, context: JobContext): Promise<void> {
  const { incident, receivedAt, stop } = job;
  const { project, metrics, log, post } = context;
  // Alertmanager gets its answer first.
  await yieldTurn();
  const title = nameIncident(incident, project);
  const limit = setTimeout(
    () => stop.abort(),
    Math.max(0, receivedAt + longestMs - performance.now()),
  );
  try {
    const state = stop.signal.reason === 'resolved' ? 'canceled' : await followPage(job, context);
    metrics.countDiagnosis(state);
    if (state !== 'canceled') metrics.seconds.observe((performance.now() - receivedAt) / 1_000);
    const end = state === 'stopped' ? 'next step found' : state;
    log('diagnosed', `${title}: ${end} after ${formatTime(performance.now() - receivedAt)}`);
  } catch (error) {
    const mask = (text: string): string => maskText(text, project, incident.subject);
    const isExpected = isUserError(error) || isHostTrouble(error);
    const reason = mask((error as Error).message);
    metrics.countDiagnosis('refused');
    log('error', `${title}: ${isExpected ? reason : mask(describeBug(error))}`);
    post({
      kind: 'refusal',
      title,
      reason,
      link: findPageUrl(incident.page.runbook, project.opened, project.cwd)?.href,
    });
  } finally {
    clearTimeout(limit);
  }
}

async function followPage(
  { incident, receivedAt, isQueued, readChanges, stop: { signal } }: Job,
  { project, post }: JobContext,
) {
  const due = Promise.withResolvers<'late'>();
  const spentMs = isQueued ? 0 : performance.now() - receivedAt;
  setTimeout(due.resolve, Math.max(0, firstMessageMs - spentMs), 'late').unref();
  const inquiry = new Inquiry(incident, project);
  const answer = readChanges(incident);
  let changes = answer && 'Not known yet';
  let finished: Diagnosis | undefined;
  const whole = Promise.all([
    inquiry.run(signal).then((diagnosis) => {
      finished = diagnosis;
    }),
    answer?.then((text) => {
      changes = text;
    }),
  ]);
  const report = async (isFinal: boolean) => {
    const summary = await summarizeDiagnosis(finished ?? (await inquiry.describe()), {
      incident,
      project,
      changes,
    });
    if (signal.reason === 'resolved') return 'canceled';
    post({ kind: 'diagnosis', isFinal, ...summary });
    return summary.state;
  };
  if ((await Promise.race([whole, due.promise])) === 'late') await report(false);
  await whole;
  return await report(true);
}
