// What a reader has done on a page so far: kept in their browser, and written out as notes for a ticket.
import type { Link, Values } from './values.ts';

export interface Incident {
  readonly values: Values;
  /** When each step was done, by its name; ISO 8601. */
  readonly done: Readonly<Record<string, string>>;
  /** Those of the link with which it began. Absent: none. */
  readonly otherLabels?: string;
  /** The values of that link, once output or the reader may have changed them. */
  readonly linked?: Values;
}

/** Hours without a change after which values and ticks belong to an earlier incident. */
const hoursKept = 12;

/** What was kept, unless it is of an earlier incident: too old, or about other values or labels than the link names. */
export function readIncident(
  kept: string | null,
  link: Link,
  now: Date,
  renames: Values = {},
): Incident {
  const { values, otherLabels } = link;
  const fresh = { values, done: {}, ...(otherLabels !== '' && { otherLabels }) };
  const before = parse(kept, renames);
  if (before === undefined) return fresh;
  const { changedAt, ...incident } = before;
  const isOld = now.getTime() - Date.parse(changedAt) > hoursKept * 3_600_000;
  const isOther =
    Object.entries(values).some(
      ([name, value]) => (incident.linked?.[name] ?? incident.values[name]) !== value,
    ) ||
    (otherLabels !== '' && otherLabels !== incident.otherLabels);
  return isOld || isOther ? fresh : incident;
}

/** What `readIncident` understands. */
export function writeIncident(incident: Incident, now: Date): string {
  return JSON.stringify({ ...incident, changedAt: now.toISOString() } satisfies Kept);
}

interface Kept extends Incident {
  readonly changedAt: string;
}

/** `renames`: by old name, the current one. The old page may have used that for something else, so the old name wins. */
function renameValues(values: Values, renames: Values): Values {
  const entries = Object.entries(values);
  const renamed = entries.flatMap(([name, value]) =>
    renames[name] ? [[renames[name], value]] : [],
  );
  return Object.fromEntries([...entries.filter(([name]) => !renames[name]), ...renamed]);
}

function parse(text: string | null, renames: Values): Kept | undefined {
  try {
    const { values, done, changedAt, otherLabels, linked } = (JSON.parse(text ?? '') ??
      {}) as Partial<Kept>;
    const isWhole = values !== undefined && done !== undefined && changedAt !== undefined;
    return isWhole
      ? {
          values: renameValues(values, renames),
          done,
          changedAt,
          ...(otherLabels && { otherLabels }),
          ...(linked && { linked: renameValues(linked, renames) }),
        }
      : undefined;
  } catch {
    return undefined;
  }
}

export interface NotedStep {
  readonly name: string;
  /** The heading above it. */
  readonly heading: string;
}

/** Markdown for a ticket: the page, the values, and each step that was done, with its time. */
export function incidentNotes(
  page: { readonly title: string; readonly url: string; readonly steps: readonly NotedStep[] },
  { values, done }: Incident,
): string {
  const steps = page.steps
    .flatMap((step) => {
      const time = done[step.name];
      return time === undefined ? [] : [{ ...step, time }];
    })
    .sort((left, right) => left.time.localeCompare(right.time));
  return [
    `## [${page.title}](${page.url})`,
    '',
    ...Object.entries(values)
      .filter(([, value]) => value !== '')
      .map(([name, value]) => `- ${name}: \`${value}\``),
    ...steps.map(({ name, heading, time }) => `- ${inUtc(time)} ${heading} (\`${name}\`)`),
    '',
  ].join('\n');
}

/** `2026-12-21 03:12 UTC` */
function inUtc(time: string): string {
  return `${new Date(time).toISOString().slice(0, 16).replace('T', ' ')} UTC`;
}
