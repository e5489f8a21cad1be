// `--alert FILE`: reads the labels of an alert from an Alertmanager webhook payload or a plain object of labels.

import { UserError } from '../../errors.ts';
import type { Io } from '../../system/io.ts';
import { readInput } from '../../system/read-input.ts';
import { decodeUtf8 } from '../../system/utf-8.ts';

type Labels = Readonly<Record<string, string>>;

export interface Alert {
  readonly labels: Labels;
  readonly isFiring: boolean;
  /** Tells a repeated notification from a new incident. Empty if the sender leaves it out. */
  readonly startsAt: string;
}

export interface Notification {
  readonly alerts: readonly Alert[];
  /** How many more the sender has cut off because of `max_alerts`. They may be firing or resolved. */
  readonly truncated: number;
  readonly groupKey: string;
}

/** The labels of each firing alert. */
export function readAlerts(file: string, io: Io): readonly Labels[] {
  const firing = readNotification(file, io).alerts.filter(({ isFiring }) => isFiring);
  if (firing.length === 0) throw unexpected(file, 'expected at least one firing alert');
  return firing.map(({ labels }) => labels);
}

export function readNotification(file: string, io: Io): Notification {
  return parseNotification(readBytes(file, io), file);
}

/** `file` names the source in errors. */
export function parseNotification(bytes: Uint8Array, file: string): Notification {
  const value = parseJson(bytes, file);
  if (!isObject(value) && !Array.isArray(value)) throw unexpected(file, 'expected an object');
  // Without a list: a single alert in the format of the Prometheus and Alertmanager APIs, or just its labels.
  const list = alertsIn(value) ?? ['labels' in value ? value : { labels: value }];
  if (list.length === 0) throw unexpected(file, 'expected at least one firing alert');
  const {
    truncatedAlerts: cut,
    groupKey,
    status,
  } = isObject(value) && 'alerts' in value ? value : noFields;
  const alerts = list.map((alert) => {
    if (!isObject(alert)) throw unexpected(file, 'expected objects in `alerts`');
    const labels = toLabels(alert['labels'], file);
    return { labels, isFiring: !isOver({ status, ...alert }), startsAt: toText(alert['startsAt']) };
  });
  return {
    alerts,
    truncated: Number.isSafeInteger(cut) ? Math.max(0, Number(cut)) : 0,
    groupKey: toText(groupKey),
  };
}

const noFields: Readonly<Record<string, unknown>> = {};

function toText(value: unknown): string {
  return typeof value === 'string' ? value : '';
}

function isOver(alert: Readonly<Record<string, unknown>>): boolean {
  return alert['status'] === 'resolved' || alert['state'] === 'pending';
}

/** Of a webhook payload, of Alertmanager's API (`/api/v2/alerts`) or of Prometheus's (`/api/v1/alerts`). */
function alertsIn(value: unknown): readonly unknown[] | undefined {
  if (Array.isArray(value)) return value;
  for (let inner = value; isObject(inner); inner = inner['data'])
    if (Array.isArray(inner['alerts'])) return inner['alerts'];
  return undefined;
}

function readBytes(file: string, io: Io): Uint8Array {
  if (file === '-' && io.stdin.isTerminal)
    throw new UserError(
      '`--alert -` reads a pipe, but standard input is a terminal',
      'name a file, or use `--alert <(COMMAND)`',
    );
  try {
    return readInput(file, io.cwd);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw new UserError(`\`${file}\` of \`--alert\` could not be read (${code})`, undefined, {
      cause: error,
    });
  }
}

function parseJson(bytes: Uint8Array, file: string): unknown {
  const text = decodeUtf8(bytes, file);
  try {
    return JSON.parse(text);
  } catch (error) {
    throw unexpected(file, `expected JSON: ${(error as Error).message}`);
  }
}

function toLabels(value: unknown, file: string): Labels {
  if (!isObject(value)) throw unexpected(file, 'expected labels: an object of strings');
  for (const [name, text] of Object.entries(value)) {
    if (typeof text !== 'string')
      throw unexpected(file, `expected a string as the value of label \`${name}\``);
  }
  return value as Labels;
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function unexpected(file: string, expected: string): UserError {
  return new UserError(
    `Unexpected content of \`${file}\`, ${expected}`,
    '`--alert` accepts an Alertmanager webhook payload, a response of the Alertmanager API, or an object of labels',
  );
}
