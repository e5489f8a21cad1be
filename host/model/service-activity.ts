// How the service is faring, as shell/service.sh prints it. Times are Unix seconds. The texts may hold secrets.
import { groupBy } from './change.ts';
import { type LogLine, readJournalLine } from './journal.ts';
import { readLogTimes, readOffset } from './log-times.ts';
import type { ListRows, Row } from './sections.ts';

export type ListeningSocket = {
  /** A path, or an address with its port. */
  readonly address: string;
  readonly isOwn: boolean;
  /** The clients that have connected, and that nobody had accepted at either of two looks. */
  readonly waiting: number;
  /** The open connections of a Unix socket of the service. */
  readonly accepted: number;
};

/** A unit that has failed, or that the service depends on. */
export type RelatedUnit = {
  readonly name: string;
  /** As `ActiveState` and `Result` have them. */
  readonly state: string;
  readonly result: string;
  readonly changedAt: number;
  /** Where a mount unit mounts, or a socket unit listens. */
  readonly place: string;
  /** What it has logged last, if it has failed. */
  readonly said: readonly LogLine[];
};

/** SELinux or AppArmor has refused something. */
export type Denial = {
  readonly at: number;
  readonly module: 'SELinux' | 'AppArmor';
  /** The fields of the record, such as `comm`, `name` and `profile`. `denied` has the permissions. */
  readonly fields: Readonly<Record<string, string>>;
};

export type FileStatus = {
  /** It is 0 if the file system does not keep this time. */
  readonly createdAt: number;
  /** When its content was written, or another file was put in its place. */
  readonly writtenAt: number;
  /** This also counts a change of its owner or mode. */
  readonly changedAt: number;
  /** Such as `root:adm`. */
  readonly owner: string;
  readonly mode: string;
};

export type ServiceActivity = {
  /** The ends of its journal and its log files, oldest first. Of a message that repeats, early lines are left out. */
  readonly log: readonly LogLine[];
  /** The files that it has open for writing. */
  readonly writes: readonly string[];
  /** Its logs, and the paths that its settings and its errors name. One that an error names is null if it is missing. */
  readonly paths: Readonly<Record<string, FileStatus | null>>;
  /** All of the host. */
  readonly sockets: readonly ListeningSocket[];
  /** The ids of the processes that are connected to its Unix sockets. */
  readonly callers: readonly number[];
  readonly units: readonly RelatedUnit[];
  /** All of the host, oldest first. */
  readonly denials: readonly Denial[];
};

export function readServiceActivity(listRows: ListRows, now: number): ServiceActivity {
  const paths = readPaths(listRows);
  const failures = groupBy(listRows('failure').flatMap(readUnitLine), ({ unit }) => unit);
  return {
    log: readLog(listRows, paths, now),
    writes: listRows('writes').map(([path = '']) => path),
    paths,
    sockets: readSockets(listRows),
    callers: listRows('caller').map(([pid]) => Number(pid)),
    units: listRows('related').map((row) => readUnit(row, failures)),
    denials: listRows('denial').flatMap(readDenial),
  };
}

function readAssignments(lines: readonly string[]): Readonly<Record<string, string>> {
  return Object.fromEntries(lines.map((line) => line.split(/=(.*)/s, 2)));
}

/** Reads a time as systemd prints it in UTC, such as `Mon 2026-01-05 10:00:00 UTC`. Returns 0 if there is none. */
function readSystemdTime(text = ''): number {
  const [, date, clock] = /(\d{4}-\d\d-\d\d) ([\d:]+)/.exec(text) ?? [];
  return date === undefined ? 0 : Date.parse(`${date}T${clock}Z`) / 1_000;
}

function readPaths(listRows: ListRows): ServiceActivity['paths'] {
  const missing = listRows('named').map(([path]) => [path, null]);
  const found = listRows('status').map(([modified, changed, born, owner, mode, path]) => [
    path,
    {
      createdAt: Number(born) || 0,
      writtenAt: Math.max(Number(modified), Number(born) || 0),
      changedAt: Number(changed),
      owner,
      mode,
    },
  ]);
  return Object.fromEntries([...missing, ...found]);
}

// biome-ignore lint/suspicious/noControlCharactersInRegex: this is how a terminal's colors begin
const colors = /\u001b\[[\d;]*m/g;

function readLog(
  listRows: ListRows,
  paths: ServiceActivity['paths'],
  now: number,
): readonly LogLine[] {
  const offset = readOffset(listRows('zone')[0]?.[0] ?? '');
  const byLog = groupBy(listRows('said'), ([log = '']) => log);
  const foreign = listLogsOfOtherInstances(listRows);
  const lines = [...byLog].flatMap(([file, rows]): readonly LogLine[] => {
    const texts = rows.map((row) => row.slice(1).join(' ').replace(colors, ''));
    if (file === 'journal') return texts.flatMap(readJournalLine);
    if (foreign.includes(file.replace(/\.1$/, ''))) return [];
    const times = readLogTimes(texts, paths[file]?.writtenAt ?? now, offset);
    return texts.map((text, index) => ({ at: times[index] ?? 0, source: '', text, file }));
  });
  return lines.toSorted((left, right) => left.at - right.at);
}

/** The instances of a template share the folder of their package. The log of one is open, or bears its name. */
function listLogsOfOtherInstances(listRows: ListRows): readonly string[] {
  const [own = []] = listRows('related');
  const instance = /@(.+)\.service$/.exec(readAssignments(own)['Id'] ?? '')?.[1];
  if (instance === undefined) return [];
  const places = listRows('logplace');
  const isOwn = ([origin, file = '']: Row) =>
    origin === 'open' || origin === 'settings' || file.includes(instance);
  const owned = places.filter(isOwn).map(([, file]) => file);
  if (owned.length === 0) return [];
  return places.map(([, file = '']) => file).filter((file) => !owned.includes(file));
}

function readSockets(listRows: ListRows): readonly ListeningSocket[] {
  const waitingLater = new Map(listRows('waiting').map(([, address, count]) => [address, count]));
  const accepted = new Map(listRows('accepted').map(([path, count]) => [path, count]));
  return listRows('listening').map(([, address = '', waiting, , owner]) => ({
    address,
    isOwn: owner === 'own',
    waiting: Math.min(Number(waiting), Number(waitingLater.get(address) ?? 0)),
    accepted: Number(accepted.get(address) ?? 0),
  }));
}

type UnitLine = LogLine & { readonly unit: string };

/** Reads a line such as `Mon 2026-01-05 10:00:00 UTC backup.service[71]: no such bucket`. */
function readUnitLine(row: Row): readonly UnitLine[] {
  const [, time, unit, text = ''] = /^(.+? UTC) (\S+?)\[\d+\]: +(.*)/s.exec(row.join(' ')) ?? [];
  return unit === undefined ? [] : [{ at: readSystemdTime(time), source: unit, text, unit }];
}

function readUnit(row: Row, failures: ReadonlyMap<string, readonly LogLine[]>): RelatedUnit {
  const fields = readAssignments(row);
  const name = fields['Id'] ?? '';
  return {
    name,
    state: fields['ActiveState'] ?? '',
    result: fields['Result'] ?? '',
    changedAt: readSystemdTime(fields['StateChangeTimestamp']),
    place: fields['Where'] ?? fields['Listen']?.replace(/ .*/, '') ?? '',
    said: failures.get(name) ?? [],
  };
}

/** A policy that is only being tried out logs what it would have denied, with `permissive=1`. */
function readDenial(row: Row): readonly Denial[] {
  const line = row.join(' ');
  const at = Number(/audit\(([\d.]+):/.exec(line)?.[1] ?? /^[\d.]+/.exec(line)?.[0]);
  const pairs = [...line.matchAll(/(\w+)=(?:"([^"]*)"|(\S+))/g)];
  const fields = Object.fromEntries(pairs.map(([, name, quoted, bare]) => [name, quoted ?? bare]));
  if (Number.isNaN(at) || fields['permissive'] === '1') return [];
  const permissions = /avc: +denied +\{ (.*?) \}/.exec(line)?.[1];
  const module = permissions === undefined ? 'AppArmor' : 'SELinux';
  return [{ at, module, fields: { ...fields, denied: permissions ?? fields['operation'] ?? '' } }];
}
