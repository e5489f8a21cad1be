// What a host is doing at the moment, as shell/activity.sh prints it. Times are Unix seconds, and sizes are bytes.
// The texts may hold secrets, so nothing here is printed without a mask.
import { groupBy } from './change.ts';
import type { Gap } from './gaps.ts';
import { readJournalLine } from './journal.ts';
import { quoteText } from './mask.ts';
import { linesOf, type Row, readRows, type Sections } from './sections.ts';
import { readServiceActivity, type ServiceActivity } from './service-activity.ts';
import type { Storage } from './storage.ts';

export type Process = {
  readonly pid: number;
  readonly parent: number;
  readonly ageSeconds: number;
  readonly threads: number;
  readonly memory: number;
  readonly state: string;
  readonly user: string;
  readonly unit: string;
  readonly command: string;
};

/** The TCP connections that have the same state, owner and other end. */
export type Connections = {
  readonly count: number;
  readonly state: string;
  readonly direction: 'in' | 'out';
  /** The port of the server's side. */
  readonly port: number;
  /** The address of the other end, or the one that a listener is bound to. */
  readonly address: string;
  /** The unit is empty for connections that no process holds any more. */
  readonly unit: string;
  readonly program: string;
  readonly unread: number;
  readonly unsent: number;
  readonly sent: number;
  readonly resent: number;
  /** The mean of their shortest round trips. */
  readonly roundTripMs: number;
  /** How often the one that does best has sent its last packet again. */
  readonly retries: number;
};

export type JournalEntry = {
  readonly at: number;
  /** The name under which it was logged, such as `CRON`. */
  readonly source: string;
  /** The unit that logged it, or that systemd logged it about. */
  readonly unit: string;
  readonly priority: number;
  readonly text: string;
};

export type Script = { readonly modifiedAt: number; readonly lines: readonly string[] };

export type Activity = {
  readonly at: number;
  /** The unit in which our own commands have run. What it uses says nothing about the host. */
  readonly observer: string;
  /** By how much each counter grew in a second, by names such as `cpu:cron.service` or `sent:eth0`. */
  readonly rates: Readonly<Record<string, number>>;
  /** Values and limits of the kernel's tables and the service's control group, by the names of their files. */
  readonly gauges: Readonly<Record<string, string>>;
  readonly processes: readonly Process[];
  /** The memory of each unit, in which what its processes share counts once. */
  readonly memory: Readonly<Record<string, number>>;
  /** The numbers of open files of the service's processes, and of others that have many. */
  readonly descriptors: readonly { readonly pid: number; readonly count: number }[];
  readonly openFiles: readonly { readonly pid: number; readonly path: string }[];
  readonly connections: readonly Connections[];
  /** The files that define this site's units, cron jobs and hooks. */
  readonly jobFiles: readonly string[];
  /** This has those files by path, and the scripts and settings that they name. */
  readonly scripts: Readonly<Record<string, Script>>;
  /** What programs other than the service have logged, oldest first. */
  readonly journal: readonly JournalEntry[];
  /** The lines of the service's recent log that sound like trouble, oldest first. */
  readonly complaints: readonly { readonly at: number; readonly text: string }[];
  readonly service: ServiceActivity;
  /** What could not be measured. */
  readonly gaps: readonly Gap[];
};

/** What is not measured if one of these sections is missing. */
const gapsBySection: Readonly<Record<string, Gap>> = {
  counters: { what: 'the load', why: 'no answer in time' },
  volumes: { what: 'the file systems', why: 'df has not answered' },
  sockets: { what: 'the connections', why: 'ss has failed' },
};

const unmeasuredCpus: Gap = {
  what: 'the use of the CPUs',
  why: 'the host has only the first version of control groups',
};

/** `lines` are the survey's part `activity`. If they have no end, `at` is NaN. */
export function readActivity(
  lines: readonly string[],
  sections: Sections,
  storage: Storage,
): Activity {
  const listRows = readRows([
    ...lines,
    ...linesOf(sections, 'sockets'),
    ...linesOf(sections, 'counters'),
    ...linesOf(sections, 'gauges'),
  ]);
  const at = Number(listRows('end')[0]?.[0]);
  const lacksCpus = listRows('unmeasured').some(([name]) => name === 'cpu');
  return {
    at,
    observer: readObserver(listRows('observer')),
    rates: readRates(listRows('growth')),
    gauges: Object.fromEntries(listRows('gauge').map(([name, ...rest]) => [name, rest.join(' ')])),
    processes: listRows('process').map(readProcess),
    memory: Object.fromEntries(listRows('memory').map(([unit, bytes]) => [unit, Number(bytes)])),
    descriptors: listRows('descriptors').map(([pid, count]) => ({
      pid: Number(pid),
      count: Number(count),
    })),
    openFiles: listRows('open').map(([pid, path = '']) => ({ pid: Number(pid), path })),
    connections: listRows('connections').map(readConnections),
    jobFiles: listRows('jobfile').map(([path = '']) => path),
    scripts: readScripts(listRows('modified'), listRows('script')),
    journal: listRows('journal').flatMap(readJournalEntry),
    complaints: readComplaints(listRows('complaint')),
    service: readServiceActivity(listRows, at),
    gaps: [...(lacksCpus ? [unmeasuredCpus] : []), ...listUnmeasured(sections, storage)],
  };
}

/** Reads /proc/self/cgroup, whose lines end with a path such as `/user.slice/user-0.slice/session-4.scope`. */
function readObserver(rows: readonly Row[]): string {
  const names = rows.flatMap(([line = '']) => line.split('/'));
  return names.find((name) => /\.(?:service|scope)$/.test(name)) ?? '';
}

function listUnmeasured(sections: Sections, storage: Storage): readonly Gap[] {
  return [
    ...Object.entries(gapsBySection).flatMap(([name, gap]) =>
      sections.get(name)?.code === 0 ? [] : [gap],
    ),
    ...storage.silentShares.map((top) => ({
      what: `the share at ${quoteText(top)}`,
      why: 'df has not answered for it',
    })),
    ...storage.partlyVisited.map((top) => ({
      what: `all files below ${quoteText(top)}`,
      why: 'they are too many for 2 s, so its folders hold more than is shown',
    })),
  ];
}

function readRates(rows: readonly Row[]): Activity['rates'] {
  const seconds = Number(rows.find(([name]) => name === 'time')?.[1]);
  if (!(seconds > 0)) return {};
  return Object.fromEntries(
    rows.map(([name, growth]) => [name, Math.round(Number(growth) / seconds)]),
  );
}

function readProcess(row: Row): Process {
  const words = row.join(' ').trim().split(' ');
  const [pid, parent, age, threads, kibibytes, state = '', user = '', unit = ''] = words;
  return {
    pid: Number(pid),
    parent: Number(parent),
    ageSeconds: Number(age),
    threads: Number(threads),
    memory: 1_024 * Number(kibibytes),
    state,
    user,
    unit,
    command: words.slice(8).join(' '),
  };
}

function readConnections(row: Row): Connections {
  const [count, state = '', direction, port, address = '', unit = '', program = ''] = row;
  const [unread = 0, unsent = 0, sent = 0, resent = 0, roundTripMs = 0, retries = 0] = row
    .slice(7)
    .map(Number);
  return {
    count: Number(count),
    state,
    direction: direction === 'in' ? 'in' : 'out',
    port: Number(port),
    address,
    unit,
    program,
    unread,
    unsent,
    sent,
    resent,
    roundTripMs,
    retries,
  };
}

function readScripts(times: readonly Row[], lines: readonly Row[]): Activity['scripts'] {
  const byPath = groupBy(lines, ([path = '']) => path);
  const entries = times.map(([time, path = '']): [string, Script] => {
    const own = (byPath.get(path) ?? []).map((row) => row.slice(1).join(' ').trim());
    return [path, { modifiedAt: Number(time), lines: own }];
  });
  return Object.fromEntries(entries);
}

/** An entry is left out if its message is not text, which the journal gives as an array or as null. */
function readJournalEntry([json = '']: Row): readonly JournalEntry[] {
  let fields: Readonly<Record<string, unknown>>;
  try {
    fields = JSON.parse(json);
  } catch {
    return [];
  }
  const readField = (name: string): string => {
    const value = fields[name];
    return typeof value === 'string' ? value : '';
  };
  if (readField('MESSAGE') === '') return [];
  return [
    {
      at: Math.round(Number(readField('__REALTIME_TIMESTAMP')) / 1_000) / 1_000,
      source: readField('SYSLOG_IDENTIFIER'),
      unit: readField('UNIT') || readField('_SYSTEMD_UNIT'),
      priority: Number(readField('PRIORITY') || 6),
      text: readField('MESSAGE').slice(0, 600),
    },
  ];
}

function readComplaints(journal: readonly Row[]): Activity['complaints'] {
  return journal
    .flatMap((row) => readJournalLine(row.join(' ')))
    .filter(({ source }) => source !== 'systemd')
    .toSorted((left, right) => left.at - right.at);
}
