// Notices a service that runs at the moment, but that a job of its host keeps ending.
import type { Entry } from '../compare/rank.ts';
import { createFinding, type Finding } from '../findings/finding.ts';
import { formatLogCommand } from '../findings/format.ts';
import { readProperty } from '../model/snapshot.ts';
import { isSignalling, listEdits } from './actors.ts';
import type { Job } from './jobs.ts';
import type { Scene } from './scene.ts';
import { listEnds, listStarts } from './state.ts';

export type Relapse = {
  readonly host: string;
  readonly job: string;
  readonly starts: number;
  /** The job has not been seen at work. It is suspected because it is new, and sends signals. */
  readonly isSuspected?: true;
};

/** A job that has ended the service was at work at most this long before. */
const reactionSeconds = 5;
/** Trouble that comes and goes is over only when it has stayed away for twice its usual pause. */
const patience = 2;

/** `times` are those at which it came, oldest first. */
export function isDueAgain(times: readonly number[], now: number): boolean {
  const [before, last] = times.slice(-2);
  if (before === undefined || last === undefined) return false;
  return now - last <= patience * (last - before) + reactionSeconds;
}

export function findRelapse(scene: Scene, entries: readonly Entry[]): readonly Relapse[] {
  const starts = listStarts(scene);
  const end = listEnds(scene).at(-1);
  if (end === undefined || readProperty(scene.now, 'ActiveState') !== 'active') return [];
  const signalling = scene.jobs.filter(
    (job) => isSignalling(job, scene) && !isCorrected(job, end, scene),
  );
  const found = { host: scene.host, starts: starts.length };
  const repeating = signalling.find((job) => willRepeat(job, end, scene));
  if (repeating !== undefined && isDueAgain(starts, scene.now.at))
    return [{ ...found, job: repeating.name }];
  // A weekly job will not strike twice while anybody is watching, so one unexplained end is enough if the job is new.
  const own = entries.filter(({ findings }) => findings.some(({ host }) => host === scene.host));
  const edited = signalling.find((job) => listEdits(job, own).length > 0);
  if (edited === undefined || !wasSignalled(scene, end)) return [];
  return [{ ...found, job: edited.name, isSuspected: true }];
}

function isCorrected({ files }: Job, end: number, { activity }: Scene): boolean {
  return files.some((path) => (activity.scripts[path]?.modifiedAt ?? 0) > end);
}

/** systemd takes SIGHUP, SIGINT and SIGTERM for a clean end. It logs `Stopping` first only if it was asked to stop the service. */
function wasSignalled({ events }: Scene, end: number): boolean {
  const last = events.findLastIndex(
    ({ at, text }) => at === end && text.includes('Deactivated successfully'),
  );
  const before = events
    .slice(0, Math.max(last, 0))
    .findLast(({ text }) => /^(?:Started|Stopping) /.test(text));
  return last >= 0 && !before?.text.startsWith('Stopping ');
}

/** Returns whether the job was at work when the service ended, and is still running or scheduled. */
function willRepeat(job: Job, end: number, scene: Scene): boolean {
  const ranJustBefore = job.runs.some((at) => at > end - reactionSeconds && at <= end + 1);
  const ranAllAlong = job.processes.some(({ ageSeconds }) => scene.now.at - ageSeconds < end);
  // A daemon that logs nothing is suspected only after more starts than a repair needs.
  const isSilentCulprit = ranAllAlong && listStarts(scene).length > 3;
  const isArmed = job.processes.length > 0 || job.schedule !== undefined;
  return isArmed && (ranJustBefore || isSilentCulprit);
}

export function reportRelapse({ host, starts, isSuspected }: Relapse, unit: string): Finding {
  const reason = isSuspected
    ? 'a signal has ended it, and a job that has just changed on its host sends it signals'
    : `a job of its host keeps ending it: it has been started ${starts} times in 15 min`;
  return createFinding(
    'service-crashing',
    'warning',
    { id: host },
    {
      object: { kind: 'signal', name: 'TERM' },
      evidence: [`It runs at the moment, but ${reason}`],
      command: formatLogCommand({ login: `ssh ${host}` }, unit),
    },
  );
}
