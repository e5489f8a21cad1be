// Made-up hosts that run the service `db`, for the tests of the evidence.
import { gatherEvidence } from '../../host/evidence/evidence.ts';
import { formatEvidence } from '../../host/evidence/screen.ts';
import { sumText } from '../../host/model/snapshot.ts';
import { readRows } from './transcripts.ts';

export const now = 1_800_000_000;
export const config = '/etc/db/db.toml';
const recordedAt = now - 3_600;

type Files = Record<string, string>;

export type Host = {
  /** The files when it last worked, and those that are different now. */
  readonly before?: Files;
  readonly changed?: Files;
  /** The service has failed with this error. */
  readonly error?: string;
  /** It has never been recorded. */
  readonly isUnrecorded?: true;
  /** These come before the usual facts, and so replace properties such as `run\tStarted=…`. */
  readonly facts?: readonly string[];
  /** Lines as activity.sh prints them, and the rows that `sortRows` knows. */
  readonly activity?: readonly string[];
};

function printFiles(files: Files, at: number): string[] {
  return Object.entries(files).flatMap(([path, text]) => [
    `file\t${path}\tf\t644\troot\troot\t${at}\t${sumText(text)}`,
    ...text.split('\n').map((line) => `text\t${path}\t${line}`),
  ]);
}

function printCommon(name: string, at: number): string[] {
  return [
    'format\t1',
    `hostname\t${name}`,
    `address\t10.0.0.${name.charCodeAt(3) - 96}/24 dev eth0`,
    `config\t${config}`,
    'uses\t/etc/db/cluster-secret',
    'data\t/var/lib/db',
    'port\ttcp *:5000 db',
    `run\tNow=${at}`,
    `run\tStarted=${at - 10}`,
    `run\tInvocationID=${at}`,
  ];
}

export function inspect(
  name: string,
  { before = {}, changed = {}, error, facts = [], activity = [], isUnrecorded }: Host,
) {
  const running = ['ActiveState=active', 'SubState=running'];
  const state = error === undefined ? running : ['ActiveState=failed', 'SubState=failed'];
  const unchanged = Object.fromEntries(
    Object.entries(before).filter(([path]) => !(path in changed)),
  );
  const record = [
    `part\t${recordedAt}-start`,
    ...printCommon(name, recordedAt),
    ...printFiles(before, recordedAt - 60),
  ];
  const lines = [
    ...(isUnrecorded ? [] : record),
    'part\tnow',
    ...facts,
    ...printCommon(name, now),
    ...state.map((property) => `run\t${property}`),
    ...printFiles(unchanged, recordedAt - 60),
    ...printFiles(changed, now - 60),
    ...(error === undefined ? [] : [`log\t${now - 5}.0 db[7]: ${error}`]),
    'part\tactivity',
    ...activity,
    `active\t${error === undefined ? 0 : 3}`,
    'observer\t0::/system.slice/ssh.service',
    'growth\ttime\t1',
    `end\t${now}`,
    'part\tend',
  ];
  return readRows(name, lines, 'whole');
}

/** Hosts are called `db-a`, `db-b` and so on. */
export function gather(hosts: Record<string, Host>) {
  const examined = Object.entries(hosts).map(([name, host]) => inspect(name, host));
  return gatherEvidence({ unit: 'db', hosts: Object.keys(hosts) }, examined);
}

export function show(hosts: Record<string, Host>, lines = 15): string {
  return formatEvidence(gather(hosts), lines).join('\n');
}

/** The first file defines the job. */
export function job(files: Files, modifiedAt = now - 86_400): string[] {
  return [
    `jobfile\t${Object.keys(files)[0]}`,
    ...Object.entries(files).flatMap(([path, text]) => [
      `modified\t${modifiedAt}\t${path}`,
      ...text.split('\n').map((line) => `script\t${path}\t${line}`),
    ]),
  ];
}

export function logged(secondsAgo: number, source: string, unit: string, text: string): string {
  const time = String(1e6 * (now - secondsAgo));
  return `journal\t${JSON.stringify({ __REALTIME_TIMESTAMP: time, SYSLOG_IDENTIFIER: source, UNIT: unit, MESSAGE: text })}`;
}

export function process(pid: number, unit: string, command: string): string {
  return `process\t${pid} 1 5000 1 1000 S root ${unit} ${command}`;
}
