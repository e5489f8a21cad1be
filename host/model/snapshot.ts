// The states of a host, as shell/survey.sh prints them. Strings have one character for each byte, so any encoding survives.
import { createHash } from 'node:crypto';
import { ChangesError } from './error.ts';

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

export type Survey = {
  readonly host: string;
  readonly now: Snapshot;
  /** The newest record comes first. */
  readonly records: readonly Snapshot[];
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

export const isHealthy = (now: Snapshot): boolean => readProperty(now, 'Healthy') === 'yes';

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

/** Reads the answer of `print_survey`. The facts of the part `shared` belong to every state. */
export function parseSurvey(host: string, text: string): Survey {
  const parts = new Map<string, readonly string[]>();
  for (const part of `\n${text}`.split('\npart\t').slice(1)) {
    const [name = '', ...lines] = part.split('\n');
    parts.set(name, (parts.get(name) ?? []).concat(lines));
  }
  const read = (name: string) =>
    parseSnapshot(name, (parts.get(name) ?? []).concat(parts.get('shared') ?? []));
  const isUsable = (one: Snapshot) => listFacts(one, 'format')[0] === '1' && one.at > 0;
  const now = read('now');
  if (!parts.has('end') || !isUsable(now))
    throw new ChangesError('could-not', `${host}: its answer is incomplete`);
  const records = [...parts.keys()]
    .filter((name) => /^\d/.test(name))
    .reverse()
    .map(read);
  // A damaged record may be that of planned work, so those before it are not used either.
  const damaged = records.findIndex((one) => !isUsable(one));
  return { host, now, records: damaged < 0 ? records : records.slice(0, damaged) };
}
