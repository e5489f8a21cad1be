// Made-up states of a host that runs the service `db`, in the format of its records.
import { gzipSync } from 'node:zlib';
import type { Inquiry } from '../../host/commands/list.ts';
import { chooseNext, type Entry, rankChanges } from '../../host/compare/rank.ts';
import { showChange } from '../../host/compare/show.ts';
import { sumText } from '../../host/model/snapshot.ts';
import { readRows, sortRows } from './transcripts.ts';

/** A file is its text, or has further details. Without a text, the host has kept that to itself. */
export type File =
  | string
  | {
      readonly text?: string;
      readonly type?: 'd' | 'l';
      /** The target of a link, or a checksum. */
      readonly content?: string;
      /** USER:GROUP:MODE */
      readonly access?: string;
      readonly changedAt?: number;
    };

export type State = {
  readonly files?: Record<string, File>;
  /** Properties among them override the usual ones. */
  readonly facts?: readonly string[];
  readonly isPlanned?: true;
};

export const config = '/etc/db/db.toml';
export const dropIn = '/etc/systemd/system/db.service.d/site.conf';
export const failed = ['active\t3', 'run\tSubState=failed'];

const usual = [
  'format\t1',
  'hostname\tdb-a',
  'run\tSubState=running',
  'active\t0',
  `config\t${config}`,
  'peer\t10.0.0.2',
  'port\ttcp *:5000 db',
  'rule\t-4 priority 9 from all lookup main',
  'route\t-4 10.0.0.0/24 dev eth0',
];

function printFile(path: string, file: File, time: number): readonly string[] {
  const details = typeof file === 'string' ? { text: file } : file;
  const { text, type = 'f', access = 'root:root:644', changedAt = time } = details;
  const { content = text === undefined ? '-' : sumText(text) } = details;
  const [user, group, mode] = access.split(':');
  return [
    ['file', path, type, mode, user, group, changedAt, content].join('\t'),
    ...(text?.split('\n') ?? []).map((line) => `text\t${path}\t${line}`),
  ];
}

function printState(
  { files = {}, facts = [], isPlanned }: State,
  at: number,
  all: readonly State[],
): string[] {
  const time = 1_000 + at;
  const record = `${time}-${isPlanned ? 'planned' : 'start'}`;
  const isPresent = at === all.length - 1;
  return [
    `part\t${isPresent ? 'now' : record}`,
    // Only the present has a log and a result of the health check.
    ...[...facts, ...usual].filter((row) => isPresent || !/^(?:log|active)\t/.test(row)),
    ...['Now', 'Started', 'InvocationID'].map((name) => `run\t${name}=${time}`),
    ...Object.entries(files).flatMap(([path, file]) => printFile(path, file, time)),
  ];
}

/** Takes the records, oldest first, and then the present. The service has started anew for each. */
function printStates(states: readonly State[]): readonly string[] {
  return [...states.flatMap(printState), 'part\tend'];
}

export function readStates(host: string, states: readonly State[]) {
  return readRows(host, printStates(states), 'survey');
}

/** Ranks the changes of several hosts, each with its states. */
export function rankHosts(hosts: Record<string, readonly State[]>): readonly Entry[] {
  const examined = Object.entries(hosts).map(([host, all]) => readStates(host, all));
  return rankChanges({ unit: 'db', hosts: ['db-a', 'db-b'] }, examined);
}

/** Examines one host with these states. */
export function examine(...states: readonly State[]) {
  const entries = rankHosts({ 'db-a': states });
  const { worthTrying, askAbout } = chooseNext(entries);
  const remedy = worthTrying[0]?.findings[0].remedy;
  return {
    changes: entries.map(({ findings }) => findings[0]),
    shown: entries.map(showChange),
    offered: worthTrying.map((entry) => showChange(entry).what),
    asked: askAbout && showChange(askAbout).objection,
    /** The commands of the first offer; for a file, its new text. */
    steps: (remedy && 'steps' in remedy ? remedy.steps : []).map(({ run }) =>
      run.startsWith('write_file') ? atob(run.replace(/.* '*/, '')) : run,
    ),
  };
}

export function examineFile(path: string, ...files: readonly File[]): ReturnType<typeof examine> {
  return examine(...files.map((file) => ({ files: { [path]: file } })));
}

/** Examines a host whose facts of one kind were `before`, and are `now`. */
export function examineFacts(kind: string, before: readonly string[], now: readonly string[]) {
  const own = ['address\t10.0.0.1/24 dev eth0'];
  const createState = (lines: readonly string[]) => ({
    facts: [...own, ...lines.map((line) => `${kind}\t${line}`)],
  });
  return examine(createState(before), createState(now));
}

/** Returns a line of the service's journal, from shortly after the last record. */
export const logLine = (text: string, at = 1_001.1): string => `log\t${at} db[1]: ${text}`;

/** Returns what the commands need to reach a host that answers with these states. */
export function reachHost(...states: readonly State[]): Inquiry {
  const { survey = [], ...others } = sortRows(printStates(states));
  const packed = gzipSync(survey.join('\n')).toString('base64');
  const out = Object.entries({ ...others, survey: [packed] })
    .flatMap(([name, lines]) => [...lines, '@exit 0'].map((line) => `${name} ${line}\n`))
    .join('');
  return { unit: 'db', hosts: ['db-a'], run: async () => ({ code: 0, out, err: '' }) };
}
