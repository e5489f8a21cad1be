// Made-up hosts of the service `db`: their surveys, and their answers to the commands that examine them.
import { listCommands, planHost } from '../../host/collect/plan.ts';
import type { Fleet } from '../../host/index.ts';
import { parseSurvey, type Survey, sumText } from '../../host/model/snapshot.ts';

/** How a host differs from a healthy one. The hosts are db-a at 10.0.0.1, db-b at 10.0.0.2, and so on. */
export type FakeHost = {
  readonly isActive?: boolean;
  readonly isHealthy?: boolean;
  /** It answers the survey, and then no more. */
  readonly isAway?: boolean;
  readonly sockets?: readonly string[];
  /** The sockets in its one record. Without them, it has no recorder. */
  readonly recorded?: readonly string[];
  /** Further lines of its survey. */
  readonly facts?: readonly string[];
  /** Properties of its unit. */
  readonly unit?: readonly string[];
  readonly sections?: Readonly<Record<string, readonly string[]>>;
  /** What it cannot connect to, as `ADDRESS PORT`. */
  readonly lost?: readonly string[];
};

export const stock: readonly string[] = ['0.0.0.0:5000'];

export function listSettings(text: string): readonly string[] {
  const path = '/etc/db/db.conf';
  const file = `file\t${path}\tf\t644\troot\troot\t1\t${sumText(text)}`;
  return [`config\t${path}`, file, `text\t${path}\t${text}`];
}

function surveyHost(host: FakeHost, index: number): Survey {
  const { isActive = true, isHealthy = isActive, sockets = stock, recorded, facts = [] } = host;
  const printState = (name: string, listening: readonly string[]) => [
    `part\t${name}`,
    'format\t1',
    'run\tNow=1000',
    'run\tUser=db',
    ...listening.map((socket) => `port\ttcp ${socket} db`),
  ];
  const lines = [
    ...(recorded ? printState('1-start', recorded) : []),
    ...printState('now', sockets),
    ...facts,
    `address\t10.0.0.${index + 1}/24 dev eth0`,
    `run\tHealthy=${isHealthy ? 'yes' : 'no'}`,
    'part\tend',
  ];
  return parseSurvey(`db-${'abcde'[index]}`, lines.join('\n'));
}

function answerCommands(host: FakeHost, index: number, commands: Readonly<Record<string, string>>) {
  const { sockets = stock, unit = [], lost = [] } = host;
  const usual = ['LoadState=loaded', 'ActiveState=active', 'UnitFileState=enabled', 'User=db'];
  const outputs: Readonly<Record<string, readonly string[]>> = {
    clock: [String(Date.now())],
    unit: [...usual, 'LimitNOFILESoft=1024', ...unit],
    addresses: [`2: eth0    inet 10.0.0.${index + 1}/24`],
    sockets: sockets.map((socket) => `tcp LISTEN 0 5 ${socket} *:* users:(("db",pid=7,fd=3)) own`),
    ...host.sections,
  };
  return ['clock', ...Object.keys(commands)].flatMap((name) => {
    const isLost = lost.some((target) => commands[name] === `probe_tcp ${target}`);
    return [...(outputs[name] ?? []), `@exit ${isLost ? 28 : 0}`].map((line) => `${name} ${line}`);
  });
}

export function createFleet(hosts: readonly FakeHost[]) {
  const surveys = hosts.map(surveyHost);
  const names = surveys.map(({ host }) => host);
  const fleet: Fleet = {
    unit: 'db',
    hosts: names,
    async run(name) {
      const index = names.indexOf(name);
      const [host, survey] = [hosts[index], surveys[index]];
      if (!host || !survey || host.isAway) return { code: null, out: '', err: '' };
      const commands = listCommands(planHost('db', survey, surveys, false));
      const lines = ['runbook-changes-begins', ...answerCommands(host, index, commands)];
      return { code: 0, out: lines.join('\n'), err: '' };
    },
  };
  return { fleet, surveys };
}
