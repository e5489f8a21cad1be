// Remembers alerts, because Alertmanager sends a whole group again whenever one of its alerts changes. Pure.
import { createHash } from 'node:crypto';
import type { AlertGroup } from '../../incident/diagnose/incidents.ts';
import type { Alert } from '../../project/alerts/alert-labels.ts';

/** A reminder after this time wakes someone again, who needs a fresh diagnosis. */
const freshMs = 60 * 60_000;
const mostAlerts = 20_000;

export function identifyAlert({ labels }: Alert): string {
  return createHash('sha256')
    .update(JSON.stringify(Object.entries(labels).sort()))
    .digest('base64');
}

/** The same for all alerts of one incident, in every notification. */
function identifyIncident({ page, subject }: AlertGroup): string {
  return createHash('sha256')
    .update(JSON.stringify([page.runbook.file, subject]))
    .digest('base64');
}

interface Firing {
  readonly startsAt: number;
  readonly seenAt: number;
  incident?: string;
  /** It was left out, so it gets another chance when it is repeated. */
  isPostponed?: boolean;
}

export class Ledger {
  readonly #firing = new Map<string, Firing>();

  /** For alerts that have been noted as firing. */
  assign(incident: AlertGroup): void {
    const key = identifyIncident(incident);
    for (const alert of incident.alerts) {
      const firing = this.#firing.get(identifyAlert(alert));
      if (firing !== undefined) firing.incident = key;
    }
  }

  /** Notes whether the alerts have been left out. Returns those for which that is new. */
  setPostponed(alerts: readonly Alert[], isPostponed: boolean): readonly Alert[] {
    const changed: Alert[] = [];
    for (const alert of alerts) {
      const firing = this.#firing.get(identifyAlert(alert));
      if (firing?.isPostponed !== isPostponed) changed.push(alert);
      if (firing !== undefined) firing.isPostponed = isPostponed;
    }
    return changed;
  }

  isPostponed(alert: Alert): boolean {
    return alert.isFiring && this.#firing.get(identifyAlert(alert))?.isPostponed === true;
  }

  /** Returns a function that says whether any alert of an incident fires now. */
  listOpen(): (incident: AlertGroup) => boolean {
    const open = new Set([...this.#firing.values()].map(({ incident }) => incident));
    return (incident) => open.has(identifyIncident(incident));
  }

  /** Whether the alert is news: it has begun, is due for a fresh diagnosis, or has ended after it was seen firing. */
  note(alert: Alert, now: number): boolean {
    const key = identifyAlert(alert);
    const known = this.#firing.get(key);
    const startsAt = Date.parse(alert.startsAt) || 0;
    if (!alert.isFiring) return this.#firing.delete(key);
    // With two Prometheus servers, Alertmanager may move the start back.
    if (known && startsAt <= known.startsAt && now - known.seenAt < freshMs) return false;
    this.#firing.delete(key);
    this.#firing.set(key, { startsAt, seenAt: now });
    if (this.#firing.size > mostAlerts) this.#firing.delete(this.#firing.keys().next().value ?? '');
    return true;
  }
}
