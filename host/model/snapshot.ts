// The states of a host, as shell/survey.sh prints them. Strings have one character for each byte, so any encoding survives.
import { createHash } from 'node:crypto';

export type FileEntry = {
  /** The type is `f`, `d` or `l`, as in find. */
  readonly type: string;
  readonly mode: string;
  readonly user: string;
  readonly group: string;
  /** All times here are in Unix seconds. */
  readonly changedAt: number;
  /** This is a checksum, the target of a link, SIZE@TIME, or `-` if the content is not compared. */
  readonly content: string;
  readonly text?: string | undefined;
};

type Facts = ReadonlyMap<string, readonly string[]>;

export type Snapshot = {
  /** The name is `now`, or that of the record's folder. */
  readonly name: string;
  readonly at: number;
  readonly facts: Facts;
  readonly files: ReadonlyMap<string, FileEntry>;
};

export const daySeconds = 86_400;

/** Returns the facts of one kind, such as `route`, as shell/facts.sh prints them. */
export function listFacts({ facts }: Pick<Snapshot, 'facts'>, kind: string): readonly string[] {
  return (facts.get(kind) ?? []).map((line) => line.trim());
}

/** Returns a property of the unit or of its run. It is empty if there is none. */
export function readProperty({ facts }: Pick<Snapshot, 'facts'>, name: string): string {
  return (
    facts
      .get('run')
      ?.find((line) => line.startsWith(`${name}=`))
      ?.slice(name.length + 1) ?? ''
  );
}

/** Converts a text to the form that snapshots have, and back. */
export const toBytes = (text: string): string => Buffer.from(text).toString('latin1');
export const fromBytes = (bytes: string): string => Buffer.from(bytes, 'latin1').toString();

export function sumText(text: string): string {
  return createHash('sha256').update(text, 'latin1').digest('hex');
}

function groupByFirstColumn(lines: readonly string[]): Facts {
  const groups = new Map<string, string[]>();
  for (const line of lines) {
    const [first = ''] = line.split('\t', 1);
    if (!groups.has(first)) groups.set(first, []);
    groups.get(first)?.push(line.slice(first.length + 1));
  }
  return groups;
}

const emptySum = sumText('');

/** The checksum tells whether the last line had a line break, and whether the text is complete. */
function joinText(lines: readonly string[] | undefined, sum: string): string | undefined {
  if (lines === undefined) return sum === emptySum ? '' : undefined;
  return [`${lines.join('\n')}\n`, lines.join('\n')].find((text) => sumText(text) === sum);
}

function parseSnapshot(name: string, lines: readonly string[]): Snapshot {
  const facts = groupByFirstColumn(lines);
  const texts = groupByFirstColumn(facts.get('text') ?? []);
  const files = new Map<string, FileEntry>();
  for (const line of facts.get('file') ?? []) {
    const [path = '', type = '', mode = '', user = '', group = '', time, content = ''] =
      line.split('\t');
    const text = joinText(texts.get(path), content);
    files.set(path, { type, mode, user, group, changedAt: Number(time), content, text });
  }
  return { name, at: Number(readProperty({ facts }, 'Now')), facts, files };
}

/** The lines of each part of a survey, by its name. */
export type Parts = ReadonlyMap<string, readonly string[]>;

/** Each part begins with a line `part NAME`, and may be continued further down. */
export function readParts(lines: readonly string[]): Parts {
  const parts = new Map<string, string[]>();
  let current: string[] = [];
  for (const line of lines) {
    if (line.startsWith('part\t')) {
      const name = line.slice('part\t'.length);
      current = parts.get(name) ?? [];
      parts.set(name, current);
    } else current.push(line);
  }
  return parts;
}

/** Reads the present state (`now`) or a record, with the facts that all states share. Undefined if it is damaged. */
export function readSnapshot(parts: Parts, name: string): Snapshot | undefined {
  const snapshot = parseSnapshot(name, (parts.get(name) ?? []).concat(parts.get('shared') ?? []));
  return listFacts(snapshot, 'format')[0] === '1' && snapshot.at > 0 ? snapshot : undefined;
}

/** Returns the newest record first. */
export function readRecords(parts: Parts): readonly Snapshot[] {
  const records: Snapshot[] = [];
  for (const name of [...parts.keys()].filter((one) => /^\d/.test(one)).reverse()) {
    const record = readSnapshot(parts, name);
    // A damaged record may be that of planned work, so those before it are not used either.
    if (record === undefined) break;
    records.push(record);
  }
  return records;
}
