// The locks of one live run: that of its own page, and that of each linked page in which it changes something.

import { relative, resolve } from 'node:path';
import { execa } from 'execa';
import type { Plan } from '../../model/plan.ts';
import type { Witness } from '../log/entries.ts';
import type { LiveRequest } from './live-request.ts';
import { findLockHost } from './lock-host.ts';
import { PageLock } from './page-lock.ts';

const gitLimitMs = 10_000;

/** The pages that a run can reach, and where it runs. */
export interface LockedPages extends Pick<LiveRequest, 'opened' | 'env' | 'place' | 'io'> {
  readonly plan: Pick<Plan, 'runbook' | 'route' | 'target'>;
}

export class RunLocks {
  readonly #request: LockedPages;
  readonly #holder: string;
  /** By the path of the page from the config. */
  readonly #locks = new Map<string, PageLock>();
  #history: Promise<string | undefined> | undefined;

  constructor(request: LockedPages, { who, host }: Pick<Witness, 'who' | 'host'>) {
    this.#request = request;
    this.#holder = `${who} on ${host}, since ${new Date().toISOString().replace(/\.\d+/, '')}`;
  }

  /** Throws a `UserError` if a colleague has the page `file`, or the run's own page by now. */
  async acquire(file: string): Promise<void> {
    for (const each of new Set([this.#request.plan.runbook.file, file]))
      await (await this.#open(each)).acquire();
  }

  async release(): Promise<void> {
    await Promise.all([...this.#locks.values()].map((lock) => lock.release()));
  }

  /** Resolves to what all clones of the project have in common, if that is known. */
  identifyProject(): Promise<string | undefined> {
    this.#history ??= identifyHistory(this.#request.opened.settings.folder);
    return this.#history;
  }

  async #open(file: string): Promise<PageLock> {
    const { plan, opened, env, place, io } = this.#request;
    const { folder } = opened.settings;
    const page = relative(folder, resolve(io.cwd, file));
    const history = await this.identifyProject();
    const lock =
      this.#locks.get(page) ??
      new PageLock({
        page,
        history,
        title: plan.route?.pages[file]?.title ?? plan.runbook.title,
        target: place,
        ...findLockHost(plan.target, env, io.cwd),
        holder: this.#holder,
        signal: io.signal,
      });
    this.#locks.set(page, lock);
    return lock;
  }
}

/**
 * Resolves to what all clones of a project have in common: the first commit, and the project's folder in the
 * repository. It is undefined without git, and in a shallow clone.
 */
async function identifyHistory(folder: string): Promise<string | undefined> {
  // Its cleanup would make SIGXFSZ fatal, which Node ignores, so that a journal at its size limit would kill the run.
  const git = execa({
    cwd: folder,
    stdin: 'ignore',
    reject: false,
    timeout: gitLimitMs,
    cleanup: false,
  });
  const place = await git`git rev-parse --is-shallow-repository --show-prefix`;
  if (place.failed || !place.stdout.startsWith('false')) return undefined;
  const first = await git`git rev-list --first-parent --max-parents=0 HEAD --`;
  return first.failed ? undefined : `${first.stdout} ${place.stdout}`;
}
