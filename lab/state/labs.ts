// The labs that `runbook-lab` has started from files: their records, their folders, and the choice of one.
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import { LabError } from '../system/error.ts';
import { identityOf, namespaceOf } from '../system/identity.ts';
import { isRunByRoot } from '../system/processes.ts';
import type { LabRecord } from './record.ts';
import { LabStore } from './store.ts';

export type FileLabRecord = LabRecord & {
  /** Absolute path of the lab file. */
  readonly file: string;
  readonly seed: number | null;
  readonly hosts: readonly {
    readonly name: string;
    readonly group: string;
    readonly address: string;
  }[];
};

/** `endsAt` is RFC 3339. */
type EarlierRecord = Pick<FileLabRecord, 'name' | 'file' | 'seed' | 'hosts'> & {
  readonly endsAt: string;
  readonly reaper: { readonly pid: number; readonly startTime: string };
};

export const labs = new LabStore<FileLabRecord>({
  recordFile: 'lab.json',
  groupPrefix: 'runbook-lab',
  variable: 'RUNBOOK_LAB_HOME',
  upgrade(stored) {
    if ('supervisor' in stored) return stored as FileLabRecord;
    // Labs of earlier releases can still be listed, entered and stopped.
    const { reaper, endsAt, ...rest } = stored as EarlierRecord;
    return {
      ...rest,
      phase: 'running',
      supervisor: identityOf(reaper.pid, reaper.startTime),
      pidView: namespaceOf('pid'),
      isolation: 'machine',
      createdAt: 0,
      endsAt: Date.parse(endsAt),
      sandbox: {},
    };
  },
});

function defaultFolder(name: string): string {
  return join(process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache'), 'runbook-lab', name);
}

export const layersFolder = (): string =>
  resolve(process.env['RUNBOOK_LAB_CACHE'] || defaultFolder('layers'));
export const labsFolder = (): string =>
  resolve(process.env['RUNBOOK_LAB_HOME'] || defaultFolder('labs'));

export function labFiles(name: string) {
  const folder = join(labsFolder(), name);
  return {
    folder,
    /** Has a link to the supervisor's socket. Scenarios see it on the operator host. */
    control: join(folder, 'control'),
    shared: join(folder, 'shared'),
    /** The origins that apt may reach, a line each. Absent: none. */
    packageServers: join(folder, 'package-servers'),
    /** Scripts that run their arguments. */
    login: (host: string): string => join(folder, `login-${host}`),
    scenarioShell: join(folder, 'scenario-shell'),
  };
}

/** Also removes what remains of labs that were killed. */
export function runningLabs(): readonly FileLabRecord[] {
  return labs.list(labsFolder()).map(({ record }) => record);
}

/** Only root can read the folders of its labs. */
export function noteLabsOfRoot(): string | undefined {
  return isRunByRoot(/ reap (?:.*\/)?lab-[0-9a-f]{6}$/)
    ? 'root has a running lab: repeat this command with `sudo`'
    : undefined;
}

/** Without a name, the only one. */
export function selectLab(name: string | undefined): FileLabRecord {
  const all = runningLabs();
  const [found, other] = all.filter((lab) => name === undefined || lab.name === name);
  if (found && !other) return found;
  if (all.length === 0)
    throw new LabError(
      'usage',
      noteLabsOfRoot() ?? 'No lab is running: start one with `runbook-lab up FILE`',
    );
  throw new LabError(
    'usage',
    `Choose a running lab with \`--lab\`: ${all.map((lab) => lab.name).join(', ')}`,
  );
}
