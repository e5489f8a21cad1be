// The incidents in this browser's storage, which all its tabs share.
import { type Incident, parseIncident } from '../../../runner/incident/log/index.ts';
import { attempt, read, write } from '../storage.ts';

const prefix = 'runbook:incident:';
const hourMs = 3_600_000;

export function readIncident(id: string): Incident | undefined {
  const stored = attempt(() => parseIncident(read(prefix + id) ?? ''));
  return stored?.file === undefined ? undefined : { ...stored, file: stored.file };
}

/** Whether it was stored. */
export function writeIncident(id: string, incident: Incident): boolean {
  return write(prefix + id, JSON.stringify(incident));
}

/** The one that was used last comes first. */
export function listIncidents(): readonly { readonly id: string; readonly incident: Incident }[] {
  return (attempt(() => Object.keys(localStorage)) ?? [])
    .flatMap((key) => {
      const id = key.slice(prefix.length);
      const incident = key.startsWith(prefix) && readIncident(id);
      return incident ? { id, incident } : [];
    })
    .sort((one, other) => measureIdleMs(one.incident) - measureIdleMs(other.incident));
}

/** A log is kept long enough for a post-mortem. */
export function removeOldIncidents(): void {
  for (const { id, incident } of listIncidents())
    if (measureIdleMs(incident) > 30 * 24 * hourMs) localStorage.removeItem(prefix + id);
}

export function isClosed({ entries }: Incident): boolean {
  return entries.at(-1)?.kind === 'close';
}

/** Only such an incident is offered unasked, or continued without a notice about its age. */
export function isRecent(incident: Incident, idleHours = 12): boolean {
  return !isClosed(incident) && measureIdleMs(incident) < idleHours * hourMs;
}

export function findLastUse({ entries, startedAt }: Incident): string {
  return entries.at(-1)?.at ?? startedAt;
}

function measureIdleMs(incident: Incident): number {
  return Date.now() - Date.parse(findLastUse(incident));
}
