// Made-up hosts of the service `db`: what they print in their examination, and their answers to further questions.
import { readHosts, type Transcript } from '../../host/collect/transcript.ts';
import type { Fleet } from '../../host/index.ts';
import { sumText } from '../../host/model/snapshot.ts';
import { transcribe } from './transcripts.ts';

/** How a host differs from a healthy one. The hosts are db-a at 10.0.0.1, db-b at 10.0.0.2, and so on. */
export type FakeHost = {
  readonly isActive?: boolean;
  readonly isHealthy?: boolean;
  /** It answers the examination, and then no more. */
  readonly isAway?: boolean;
  readonly sockets?: readonly string[];
  /** The sockets in its one record. Without them, it has no recorder. */
  readonly recorded?: readonly string[];
  /** Further lines of its survey. */
  readonly facts?: readonly string[];
  /** Properties of its unit. */
  readonly unit?: readonly string[];
  readonly sections?: Readonly<Record<string, readonly string[]>>;
  /** Its connections to other hosts, as `STATE ADDRESS PORT RETRIES`. */
  readonly calls?: readonly string[];
};

export const stock: readonly string[] = ['0.0.0.0:5000'];

export function listSettings(text: string): readonly string[] {
  const path = '/etc/db/db.conf';
  const file = `file\t${path}\tf\t644\troot\troot\t1\t${sumText(text)}`;
  return [`config\t${path}`, file, `text\t${path}\t${text}`];
}

function printSurvey({ sockets = stock, recorded, facts = [] }: FakeHost, index: number) {
  const printState = (name: string, listening: readonly string[]) => [
    `part\t${name}`,
    'format\t1',
    'run\tNow=1000',
    'run\tUser=db',
    ...listening.map((socket) => `port\ttcp ${socket} db`),
  ];
  return [
    ...(recorded ? printState('1-start', recorded) : []),
    ...printState('now', sockets),
    ...facts,
    `address\t10.0.0.${index + 1}/24 dev eth0`,
    'part\tactivity',
    'end\t1000',
    'part\tend',
  ];
}

function printCall(call: string): string {
  const [state, address, port, retries] = call.split(' ');
  return `connections\t1\t${state}\tout\t${port}\t${address}\tdb.service\tdb\t0\t0\t0\t0\t0\t${retries}`;
}

function printExamination(host: FakeHost, index: number): Transcript {
  const { isActive = true, isHealthy = isActive, sockets = stock, unit = [], calls = [] } = host;
  const usual = ['LoadState=loaded', 'ActiveState=active', 'UnitFileState=enabled', 'User=db'];
  const empty = ['log', 'exits', 'nftables', 'iptables', 'mounts', 'volumes', 'counters'];
  const outputs: Readonly<Record<string, readonly string[]>> = {
    ...Object.fromEntries(empty.map((name) => [name, []])),
    clock: [String(Date.now() / 1_000)],
    unit: [...usual, 'LimitNOFILESoft=1024', ...unit],
    addresses: [`2: eth0    inet 10.0.0.${index + 1}/24`],
    sockets: [
      ...sockets.map((socket) => `socket\ttcp\t${socket}\tdb\t7\town`),
      ...calls.map(printCall),
    ],
    health: [isHealthy ? '0' : '1'],
    ...(host.recorded && { 'health-check': [] }),
    survey: printSurvey(host, index),
    ...host.sections,
  };
  return transcribe(`db-${'abcde'[index]}`, outputs);
}

export function createFleet(hosts: readonly FakeHost[]) {
  const transcripts = hosts.map(printExamination);
  const names = transcripts.map(({ host }) => host);
  const fleet: Fleet = {
    unit: 'db',
    hosts: names,
    async run(name, _command, input) {
      const host = hosts[names.indexOf(name)];
      if (!host || host.isAway) return { code: null, out: '', err: '' };
      const asked = [...input.toString().matchAll(/\{ section (\S+) /g)].map(([, one = '']) => one);
      const lines = asked.flatMap((one) =>
        [...(host.sections?.[one] ?? []), '@exit 0'].map((line) => `${one} ${line}`),
      );
      return { code: 0, out: lines.join('\n'), err: '' };
    },
  };
  return { fleet, examined: readHosts(transcripts).examined };
}
