// What passes a run from one person to the next: the copy of its journal on the target, and the marks of its sittings.
import { isHostTrouble, UserError } from '../../../errors.ts';
import type { PlannedTarget } from '../../../model/plan.ts';
import type { Io } from '../../../system/io.ts';
import type { EntryOf } from '../../log/entries.ts';
import type { Journal } from '../../log/journal.ts';
import type { StoredJournal } from '../journal/file.ts';
import type { Found } from '../journal/find.ts';
import { type JournalHome, rebase } from '../journal/home.ts';
import { findLockHost } from '../lock-host.ts';
import { Marks } from '../memory/marks.ts';
import { identifyRun } from '../memory/read-journal.ts';
import { digestName } from '../page-lock.ts';
import { findPerson } from '../witness.ts';
import { Copies } from './copies.ts';
import { createKey, type HandOverKey, KeyRing } from './key.ts';
import { listClosedRuns, listMissed, type Missed } from './sittings.ts';

interface Surroundings {
  /** The variables of the shells. */
  readonly env: Readonly<Record<string, string>>;
  readonly home: JournalHome;
  readonly io: Io;
}

/** A host that fails never keeps a run from going on. `takeNotes` says what is lacking then. */
export class Relay {
  readonly #target: string;
  readonly #home: JournalHome;
  readonly #io: Io;
  readonly #copies: Copies;
  readonly #marks: Marks;
  readonly #keys: KeyRing;
  #notes: string[] = [];
  #tidying: Promise<unknown> | undefined;
  #sitting: EntryOf<'resume'> | undefined;

  constructor(target: PlannedTarget, { env, home, io }: Surroundings) {
    const host = findLockHost(target, env, io.cwd);
    this.#target = target.name;
    this.#home = home;
    this.#io = io;
    this.#copies = new Copies(host, target.name);
    this.#marks = new Marks(host, target.name);
    this.#keys = new KeyRing(target.name, io.env);
  }

  takeNotes(): readonly string[] {
    const notes = this.#notes;
    this.#notes = [];
    return notes;
  }

  async keepKey({ start }: Journal, key: HandOverKey): Promise<void> {
    const keep = async () => this.#keys.keep(identifyRun(start), key);
    await this.#try(keep, 'This run will be handed over with another key');
  }

  findKey({ start }: Journal): HandOverKey | undefined {
    return this.#keys.find(identifyRun(start));
  }

  /** Resolves to the newest copy of a run that this account has handed over or taken over. */
  async findCopy(journal: Journal): Promise<Journal | undefined> {
    const key = this.findKey(journal);
    if (key === undefined) return undefined;
    const copies = await this.#try(() => this.#copies.read(key), unknownSince);
    return copies?.[0];
  }

  async listMissed(journal: Journal): Promise<readonly Missed[]> {
    const marks = await this.#try(() => this.#marks.read(), unknownSince);
    return listMissed(journal, marks ?? [], findPerson(this.#io));
  }

  /** The run has its lock by now. A colleague may have gone on while the operator was answering the first questions. */
  async refuseOutdated(found: Found): Promise<void> {
    const missed = (await this.listMissed(found)).find(({ at }) => !found.despite?.includes(at));
    if (missed !== undefined)
      throw new UserError(`${missed.sentence}, which \`${found.path}\` lacks`, 'start again');
  }

  /** Tells the target that this process goes on with the journal, if it does. Tidying up goes on beside the run. */
  async begin(journal: Journal): Promise<void> {
    const tidy = async () => {
      await this.#copies.tidy(listClosedRuns(await this.#marks.read()));
      this.#keys.removeExpired();
    };
    if (!this.#keys.isEmpty) this.#tidying = this.#try(tidy, 'Old copies stay there for now');
    this.#sitting = journal.entries.findLast((entry) => entry.kind === 'resume');
    await this.#markSitting(journal, false);
  }

  /** Resolves to the key if a colleague may want to go on, and if somebody is at a terminal to see it. */
  async end(journal: StoredJournal, hasTerminal: boolean): Promise<HandOverKey | undefined> {
    await this.#tidying;
    const close = journal.entries.at(-1);
    const isOver = close?.kind === 'close' && close.how === 'completed' && !close.early;
    if (isOver) await this.#markSitting(journal, true);
    const isShown = hasTerminal && !isOver;
    const known = this.findKey(journal);
    // Those who have had the run before get its end too.
    const key = known ?? (isShown ? createKey(this.#target) : undefined);
    if (key === undefined) return undefined;
    const { cwd, root } = this.#home;
    const start = rebase(journal.start, cwd, root);
    const entries = journal.entries.map((entry) => rebase(entry, cwd, root));
    const leave = async () => {
      await this.#copies.write(key, { start, entries });
      await this.keepKey(journal, key);
      return key;
    };
    const left = await this.#try(leave, `To hand over, send the file \`${journal.path}\``);
    return isShown ? left : undefined;
  }

  async #markSitting({ start }: Journal, isOver: boolean): Promise<void> {
    const { at, witness } = this.#sitting ?? {};
    if (at === undefined || witness === undefined) return;
    const run = identifyRun(start);
    const { who, host } = witness;
    const mark = { format: 1, kind: 'sitting', run, at, who, host, isOver } as const;
    const write = () => this.#marks.write(`${run}.sitting.${digestName(at)}`, mark);
    await this.#try(write, 'Older copies of this journal do not learn that you have gone on');
  }

  async #try<Result>(work: () => Promise<Result>, lack: string): Promise<Result | undefined> {
    try {
      return await work();
    } catch (error) {
      if (!isHostTrouble(error)) throw error;
      this.#notes.push(`${error.message}. ${lack}.`);
      return undefined;
    }
  }
}

const unknownSince = 'It is not known whether a colleague has gone on with this run';
