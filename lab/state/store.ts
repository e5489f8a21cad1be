// The state of the labs that one program runs. A *home* is a folder with one subfolder for each lab, which lasts as long
// as the lab's supervisor. Entries with a leading dot are temporary folders of commands.
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { kindOf } from '../hosts/kinds.ts';
import type { GroupOwner } from '../machines/control-groups.ts';
import { LabError } from '../system/error.ts';
import { identifyProcess, isAlive, namespaceOf } from '../system/identity.ts';
import { markKept, moveAway } from './move-away.ts';
import type { LabRecord, StoredLab } from './record.ts';

/** Time until a folder without a record counts as abandoned. Its owner may be in another pid namespace. */
const unrecordedMsMax = 60_000;

export type StoreOptions<R> = {
  /** The name of the record in a lab's folder. */
  readonly recordFile: string;
  /** Begins the names of the control groups of its machines. */
  readonly groupPrefix: string;
  /** What the user can set to move the home. */
  readonly variable: string;
  /** Reads a record of this or an earlier release. */
  readonly upgrade: (stored: object) => R;
};

export class LabStore<R extends LabRecord> {
  readonly #options: StoreOptions<R>;

  constructor(options: StoreOptions<R>) {
    this.#options = options;
  }

  /** Only its owner may enter the home, because the sockets in it control the hosts. */
  createHome(home: string): string {
    try {
      mkdirSync(home, { recursive: true, mode: 0o700 });
      return home;
    } catch (error) {
      throw new LabError(
        'home-failed',
        `Could not create the state folder \`${home}\`: ${String(error)}`,
        [],
        `set ${this.#options.variable} to a folder that you can write to`,
      );
    }
  }

  /** Undefined if the record is missing or unreadable. */
  read(folder: string): R | undefined {
    const { recordFile, upgrade } = this.#options;
    try {
      return upgrade(JSON.parse(readFileSync(join(folder, recordFile), 'utf8')));
    } catch {
      return undefined;
    }
  }

  /** Replaces the record atomically, so that readers never see a partial file. */
  write(folder: string, record: R): void {
    const path = join(folder, this.#options.recordFile);
    writeFileSync(`${path}.${process.pid}`, `${JSON.stringify(record, null, 2)}\n`);
    renameSync(`${path}.${process.pid}`, path);
  }

  /**
   * Reserves the record's name, and returns its folder; undefined if the name is taken. Renaming a folder onto one that
   * is not empty fails, so only one command gets a name, and a folder without a record never becomes visible.
   */
  claim(home: string, record: R): string | undefined {
    const draft = join(home, `.claim-${process.pid}-${record.name}`);
    const folder = join(home, record.name);
    // Not `recursive`, with which Node reports every failure as a missing folder.
    if (!existsSync(draft)) mkdirSync(draft, { mode: 0o700 });
    try {
      this.write(draft, record);
      markKept(draft);
      renameSync(draft, folder);
      return folder;
    } catch (error) {
      rmSync(draft, { recursive: true, force: true });
      const { code } = error as NodeJS.ErrnoException;
      if (code === 'ENOTEMPTY' || code === 'EEXIST') return undefined;
      throw error;
    }
  }

  /** All labs with a living supervisor. Removes the dead ones first. */
  list(home: string): readonly StoredLab<R>[] {
    this.sweep(home);
    return this.#stored(home);
  }

  /** Removes every lab whose supervisor has died, as by `kill -9` or a power failure, and returns their names. */
  sweep(home: string): readonly string[] {
    for (const name of listNames(home)) this.#removeIfAbandoned(join(home, name), name);
    const swept: string[] = [];
    for (const { record, folder } of this.#stored(home))
      if (isDead(record) && this.remove(folder, isDead)) swept.push(record.name);
    return swept;
  }

  /**
   * Removes a lab whose supervisor has ended, with all that its hosts have left. False if another command does so, or if
   * `isMeant` rejects the record: a new lab may have taken the name.
   */
  remove(folder: string, isMeant: (record: R) => boolean): boolean {
    const trash = moveAway(folder, () => {
      const record = this.read(folder);
      return record !== undefined && isMeant(record);
    });
    if (trash === undefined) return false;
    const record = this.read(trash);
    if (record !== undefined) kindOf(record).removeRemains(trash, this.groupOwnerOf(record));
    rmSync(trash, { recursive: true, force: true, maxRetries: 5 });
    return true;
  }

  groupOwnerOf({ supervisor }: R): GroupOwner {
    return { prefix: this.#options.groupPrefix, pid: supervisor.pid };
  }

  #stored(home: string): readonly StoredLab<R>[] {
    return listNames(home).flatMap((name) => {
      const folder = join(home, name);
      const record = this.read(folder);
      return record?.name === name ? { record, folder } : [];
    });
  }

  #removeIfAbandoned(folder: string, name: string): void {
    const owner = /^\.(?:claim|trash)-(\d+)-/.exec(name)?.[1];
    if (owner === undefined) return;
    const record = this.read(folder);
    const mayBeOurs = record === undefined ? isOld(folder) : record.pidView === namespaceOf('pid');
    if (mayBeOurs && identifyProcess(Number(owner)) === undefined)
      rmSync(folder, { recursive: true, force: true });
  }
}

function listNames(home: string): readonly string[] {
  try {
    return readdirSync(home).sort();
  } catch {
    return [];
  }
}

/** False if the record is from another pid namespace, where this is unknown. */
function isDead({ pidView, supervisor }: LabRecord): boolean {
  return pidView === namespaceOf('pid') && !isAlive(supervisor);
}

function isOld(folder: string): boolean {
  const { mtimeMs = Number.POSITIVE_INFINITY } = statSync(folder, { throwIfNoEntry: false }) ?? {};
  return Date.now() - mtimeMs > unrecordedMsMax;
}
