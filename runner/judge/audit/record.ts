// A record of all hosts, and the differences between two of them. Pure.
import * as z from 'zod';

const objects = z.record(z.string(), z.array(z.string()));

/** An object without lines does not exist. Lines of a file's text begin with `| `. */
export const recordSchema = z.object({
  format: z.literal(1),
  hosts: z
    .record(
      z.string(),
      z.object({
        objects,
        base: objects.default({}),
        isOff: z.boolean().optional(),
        reboots: z.int().min(0).max(1000).optional(),
      }),
    )
    .refine((hosts) => Object.keys(hosts).length > 0, { error: 'expected at least one host' }),
});

export type SystemRecord = z.output<typeof recordSchema>;
export type Lines = readonly string[];

export interface Difference {
  readonly host: string;
  readonly object: string;
  readonly before: Lines;
  readonly after: Lines;
  /** What the object is in a record that does not list it. */
  readonly base: Lines;
}

export function findLines(
  { hosts }: SystemRecord,
  { host, object, base }: Omit<Difference, 'before' | 'after'>,
): Lines {
  return hosts[host]?.objects[object] ?? base;
}

export function isSame(left: Lines, right: Lines): boolean {
  return left.length === right.length && left.every((line, index) => line === right[index]);
}

/** Equal lines count as often as they occur. */
export function subtract(lines: Lines, others: Lines): Lines {
  const left = new Map<string, number>();
  for (const line of others) left.set(line, (left.get(line) ?? 0) + 1);
  return lines.filter((line) => {
    const count = left.get(line) ?? 0;
    left.set(line, count - 1);
    return count <= 0;
  });
}

/** A new folder shows in its files. */
export function compareRecords(older: SystemRecord, newer: SystemRecord): readonly Difference[] {
  return Object.keys({ ...older.hosts, ...newer.hosts }).flatMap((host) =>
    Object.keys({ ...older.hosts[host]?.objects, ...newer.hosts[host]?.objects }).flatMap(
      (object) => {
        const place = { host, object, base: newer.hosts[host]?.base[object] ?? [] };
        const [before, after] = [findLines(older, place), findLines(newer, place)];
        return isSame(before, after) || (object.endsWith('/') && before.length === 0)
          ? []
          : { ...place, before, after };
      },
    ),
  );
}

export function formatDiff({ object, before, after }: Difference): Lines {
  if (object.startsWith('/') && after.length === 0) return ['- removed'];
  const show = (sign: string, lines: Lines): Lines => [
    ...lines.slice(0, 4).map((line) => `${sign} ${line.replace(/^\| /, '')}`),
    ...(lines.length > 4 ? [`${sign} … ${lines.length - 4} more`] : []),
  ];
  const lines = [...show('-', subtract(before, after)), ...show('+', subtract(after, before))];
  return lines.length > 0 ? lines : ['+ the same lines in another order'];
}
