// Notices a service that runs at the moment, but that a job of its host keeps ending.
import { createFinding, type Finding } from '../findings/finding.ts';
import { formatLogCommand } from '../findings/format.ts';
import { readProperty } from '../model/snapshot.ts';
import { isSignalling } from './actors.ts';
import type { Job } from './jobs.ts';
import type { Scene } from './scene.ts';
import { listEnds, listStarts } from './state.ts';

export type Relapse = { readonly host: string; readonly job: string; readonly starts: number };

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

export function findRelapse(scene: Scene): readonly Relapse[] {
  const starts = listStarts(scene);
  const end = listEnds(scene).at(-1);
  if (end === undefined || readProperty(scene.now, 'ActiveState') !== 'active') return [];
  if (!isDueAgain(starts, scene.now.at)) return [];
  const job = scene.jobs.find((one) => isSignalling(one, scene) && willRepeat(one, end, scene));
  return job === undefined ? [] : [{ host: scene.host, job: job.name, starts: starts.length }];
}

/** The job was at work when the service ended, is still running or scheduled, and nobody has corrected it since. */
function willRepeat(job: Job, end: number, scene: Scene): boolean {
  const { scripts } = scene.activity;
  const isCorrected = job.files.some((path) => (scripts[path]?.modifiedAt ?? 0) > end);
  const ranJustBefore = job.runs.some((at) => at > end - reactionSeconds && at <= end + 1);
  const ranAllAlong = job.processes.some(({ ageSeconds }) => scene.now.at - ageSeconds < end);
  // A daemon that logs nothing is suspected only after more starts than a repair needs.
  const isSilentCulprit = ranAllAlong && listStarts(scene).length > 3;
  const isArmed = job.processes.length > 0 || job.schedule !== undefined;
  return isArmed && !isCorrected && (ranJustBefore || isSilentCulprit);
}

export function reportRelapse({ host, starts }: Relapse, unit: string): Finding {
  return createFinding(
    'service-crashing',
    'warning',
    { id: host },
    {
      object: { kind: 'signal', name: 'TERM' },
      evidence: [
        `It runs at the moment, but a job of its host keeps ending it: it has been started ${starts} times in 15 min`,
      ],
      command: formatLogCommand({ login: `ssh ${host}` }, unit),
    },
  );
}
