// What one project knows about the earlier runs on one target, from its journals and from the marks there.
import { resolve } from 'node:path';
import { createLocator } from '../../../project/results/judge-pages.ts';
import { randomWord } from '../../../system/random-word.ts';
import type { StoredJournal } from '../journal/file.ts';
import { findJournalHome, type JournalHome } from '../journal/home.ts';
import { isSameTarget, listJournals } from '../journal/list.ts';
import { findLockHost } from '../lock-host.ts';
import { digestName } from '../page-lock.ts';
import type { LockedPages, RunLocks } from '../run-locks.ts';
import { type EarlierRuns, joinEarlierRuns } from './earlier-runs.ts';
import type { Closure, LeftRun } from './left-changes.ts';
import { Marks, type OwnedMark, type RefusalMark } from './marks.ts';
import type { Locate } from './read-journal.ts';

export class TargetMemory {
  readonly home: JournalHome;
  readonly locate: Locate;
  readonly #pages: LockedPages;
  /** Marks are where locks are, so a run in the local shell has neither. */
  readonly #shared: { readonly marks: Marks; readonly locks: RunLocks } | undefined;
  /** By its path from the config, a hash of the title of each page that the run can reach. */
  readonly #titles: Readonly<Record<string, string>>;
  /** It ends the names of the files that this process writes. */
  readonly #suffix = randomWord();

  constructor(pages: LockedPages, locks: RunLocks | undefined) {
    const { plan, opened, env, place, io } = pages;
    this.#pages = pages;
    this.home = findJournalHome(pages);
    this.locate = createLocator(opened.settings.folder, io.cwd);
    this.#shared = locks && {
      marks: new Marks(findLockHost(plan.target, env, io.cwd), place),
      locks,
    };
    const titled = Object.entries({ ...plan.route?.pages, [plan.runbook.file]: plan.runbook });
    this.#titles = Object.fromEntries(
      titled.map(([file, { title }]) => [this.locate(file), digestName(title)]),
    );
  }

  /** Returns the real runs on this target, the newest first. They may be of any page, as several may lead to one remedy. */
  listJournals(own?: StoredJournal): readonly StoredJournal[] {
    const { cwd } = this.home;
    return listJournals(this.home).filter(
      ({ path, start }) =>
        (own === undefined || resolve(cwd, path) !== resolve(cwd, own.path)) &&
        !start.practice &&
        isSameTarget(start.target, this.#pages.place),
    );
  }

  /** Resolves to the marks of this project. This and the methods that write throw a `HostTrouble` if the host fails. */
  async readMarks(): Promise<readonly OwnedMark[]> {
    const [marks = [], history] = await Promise.all([this.#shared?.marks.read(), this.#history()]);
    return marks.filter((mark) => {
      if (history !== undefined && mark.history !== undefined) return history === mark.history;
      if (mark.kind !== 'left') return true;
      return Object.entries(mark.titles).some(([page, title]) => this.#titles[page] === title);
    });
  }

  join(journals: readonly StoredJournal[], marks: readonly OwnedMark[]): EarlierRuns {
    return joinEarlierRuns(journals, marks, this.locate);
  }

  /** Says on the target what the run of this process has left. Without a change, it takes that back. */
  async mark(run: LeftRun): Promise<void> {
    const name = `${run.run}.left.${this.#suffix}`;
    if (run.changes.length === 0) return await this.#shared?.marks.remove(name);
    const pages = [run.page, ...run.changes.map(({ page }) => page)];
    const titles = Object.fromEntries(
      Object.entries(this.#titles).filter(([page]) => pages.includes(page)),
    );
    const history = await this.#history();
    await this.#shared?.marks.write(name, { format: 1, kind: 'left', history, titles, ...run });
  }

  /** The closure stays, because a journal on another computer still has the changes. */
  async close(closure: Closure, isWhole: boolean): Promise<void> {
    const { run } = closure;
    const name = `${run}.closure.${randomWord()}`;
    await this.#shared?.marks.write(name, { format: 1, kind: 'closure', ...closure });
    if (isWhole) await this.#shared?.marks.remove(`${run}.left.`);
  }

  async markRefusal(refusal: Omit<RefusalMark, 'format' | 'kind' | 'history'>): Promise<void> {
    const mark = {
      format: 1,
      kind: 'refusal',
      history: await this.#history(),
      ...refusal,
    } as const;
    await this.#shared?.marks.write(`${refusal.run}.refusal.${randomWord()}`, mark);
  }

  async #history(): Promise<string | undefined> {
    const history = await this.#shared?.locks.identifyProject();
    return history && digestName(history);
  }
}
