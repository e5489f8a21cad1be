// Made-up states of a host that runs the service `db`, in the format of its records.
import { showChange } from '../../host/commands/report.ts';
import { chooseNext, rankChanges } from '../../host/compare/rank.ts';
import { parseSurvey, sumText } from '../../host/model/snapshot.ts';

export type State = {
  readonly files?: Record<string, string>;
  readonly facts?: readonly string[];
  readonly isPlanned?: true;
};

export const config = '/etc/db/db.toml';
export const dropIn = '/etc/systemd/system/db.service.d/site.conf';

const usual = [
  ...[
    'format\t1',
    'hostname\tdb-a',
    'run\tSubState=running',
    'run\tHealthy=yes',
    `config\t${config}`,
  ],
  ...[
    'peer\t10.0.0.2',
    'port\ttcp *:5000 db',
    'rule\t-4 priority 9 from all lookup main',
    'route\t-4 10.0.0.0/24 dev eth0',
  ],
];

function printState(
  { files = {}, facts = [], isPlanned }: State,
  at: number,
  all: readonly State[],
): string[] {
  const time = 1_000 + at;
  return [
    `part\t${at === all.length - 1 ? 'now' : `${time}-${isPlanned ? 'planned' : 'start'}`}`,
    ...facts,
    ...usual,
    ...['Now', 'Started', 'InvocationID'].map((name) => `run\t${name}=${time}`),
    ...Object.entries(files).flatMap(([path, text]) => [
      `file\t${path}\tf\t644\troot\troot\t${time}\t${sumText(text)}`,
      ...text.split('\n').map((line) => `text\t${path}\t${line}`),
    ]),
  ];
}

/** The records, oldest first, and then the present. The service has started anew for each. */
export function examine(...states: readonly State[]) {
  const survey = parseSurvey('db-a', `${states.flatMap(printState).join('\n')}\npart\tend`);
  const entries = rankChanges({ unit: 'db', hosts: ['db-a', 'db-b'] }, [survey]);
  const { worthTrying, askAbout } = chooseNext(entries);
  const remedy = worthTrying[0]?.findings[0].remedy;
  return {
    shown: entries.map(showChange),
    offered: worthTrying.map((entry) => showChange(entry).what),
    asked: askAbout && showChange(askAbout).objection,
    /** The commands of the first offer; for a file, its new text. */
    steps: (remedy && 'steps' in remedy ? remedy.steps : []).map(({ run }) =>
      run.startsWith('write_file') ? atob(run.replace(/.* '*/, '')) : run,
    ),
  };
}

export function examineFile(path: string, ...texts: readonly string[]): ReturnType<typeof examine> {
  return examine(...texts.map((text) => ({ files: { [path]: text } })));
}
