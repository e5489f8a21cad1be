// The shells of one run: one per phase, and a new one if a step has ended its shell.

import { mkdirSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { isTeardown, type Plan, type PlannedPhase } from '../model/plan.ts';
import { assignText } from '../shell/prelude.ts';
import { keepRunFolder, NoTemporaryFolder, type RunFolder } from '../shell/run-folder.ts';
import type { Session } from '../shell/session.ts';
import type { RunbookContext } from './context.ts';
import type { BackgroundJobs } from './shells/background-jobs.ts';
import { findMissingStubs, provideEnvironment } from './shells/environment.ts';
import { NoShell } from './shells/no-shell.ts';
import { openSession, placeOf } from './shells/open-session.ts';
import type { RunValues } from './values/values.ts';

export type SessionsOf = {
  readonly plan: Plan;
  readonly context: Pick<RunbookContext, 'env' | 'signal'>;
  readonly folder: RunFolder;
  readonly values: RunValues;
  readonly jobs: BackgroundJobs;
};

export class RunSessions {
  /** Version of the first bash started on this host; empty if there was none. */
  bash = '';
  readonly #run: SessionsOf;
  readonly #open = new Set<Session>();
  #count = 0;

  constructor(run: SessionsOf) {
    this.#run = run;
  }

  async open(phase: PlannedPhase): Promise<Session | NoShell> {
    const { plan, context, folder, values } = this.#run;
    const place = placeOf(plan, phase, values.fixture);
    if (typeof place === 'string') return new NoShell(place);
    const missing = findMissingStubs(plan);
    if (missing !== undefined) return new NoShell(missing);
    this.#count += 1;
    // The folder was tested when it was made, and only a step can have damaged it since.
    const path = this.#count === 1 ? folder.path : findFolder(folder);
    if (typeof path !== 'string') return new NoShell(path.message);
    const session = await openSession(place, {
      env: await provideEnvironment(plan, context.env, path),
      runId: folder.runId,
      folder: path,
      cwd: this.#workingFolder(path),
      number: this.#count,
      signal: isTeardown(phase) ? undefined : context.signal,
    });
    for (const [name, { value, isExported }] of values.keptFor(phase)) {
      if (isExported) session.export({ [name]: value });
      else session.prepend(assignText({ [name]: value }));
    }
    session.export(values.of(phase));
    this.#open.add(session);
    // The start does not count as step time. If it fails, the first step reports the reason.
    await session.start();
    if (place.prefix.length === 0) this.bash ||= session.version;
    return session;
  }

  /** Returns the environment of its shells, for a program that runs beside them. */
  async provideEnvironment(): Promise<Readonly<Record<string, string>>> {
    const { plan, context, folder } = this.#run;
    return await provideEnvironment(plan, context.env, keepRunFolder(folder));
  }

  /** The same for all shells of the run. */
  #workingFolder(runFolder: string): string | undefined {
    const { runbook, workingFolder = 'caller', callersFolder } = this.#run.plan;
    if (workingFolder === 'caller') return callersFolder;
    if (workingFolder === 'page') return dirname(resolve(runbook.file));
    const folder = join(runFolder, 'work');
    mkdirSync(folder, { recursive: true });
    return folder;
  }

  async renewIfLost(phase: PlannedPhase, session: Session | NoShell): Promise<Session | NoShell> {
    if (session instanceof NoShell || !session.isLost) return session;
    await this.close(session);
    return await this.open(phase);
  }

  /** Also ends the background processes of its steps. */
  async close(session: Session): Promise<void> {
    this.#open.delete(session);
    await session.close();
    await this.#run.jobs.endOf(session);
  }

  /** Ends all open shells. */
  async closeAll(): Promise<void> {
    for (const session of this.#open) await this.close(session);
  }
}

function findFolder(folder: RunFolder): string | NoTemporaryFolder {
  try {
    return keepRunFolder(folder);
  } catch (error) {
    if (error instanceof NoTemporaryFolder) return error;
    throw error;
  }
}
