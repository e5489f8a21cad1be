// The runs that are open. Few at a time: each has a shell.

import { Engine } from '../../engine/engine.ts';
import { UserError } from '../../errors.ts';
import type { LiveOptions } from '../../incident/live/live-request.ts';
import { refuseEmptyRollback } from '../../incident/live/rollback.ts';
import { settleParameters } from '../../plan/parameters.ts';
import { planRun } from '../../plan/plan-run.ts';
import { refuseOtherSystem } from '../../project/alerts/other-system.ts';
import type { ResolvedTarget } from '../../project/config/targets.ts';
import { refuseShellSyntax } from '../../project/runs/plain-values.ts';
import { refuseLabelsAsCode } from '../../project/runs/refuse-labels.ts';
import { refuseProblems, refuseUndeclared } from '../../project/runs/refuse-runs.ts';
import { planningOptions } from '../../project/runs/select-runs.ts';
import type { Io } from '../../system/io.ts';
import { randomWord } from '../../system/random-word.ts';
import type { OpenedPage } from './catalog.ts';
import { PageSession } from './page-session.ts';

const openMax = 5;

export interface GivenValues {
  readonly parameters: Readonly<Record<string, string>>;
  readonly labels: Readonly<Record<string, string>>;
  /** Run the section Rollback instead of the steps. */
  readonly rollback: boolean;
}

export class PageSessions {
  /** Whether a run that has ended was asked for a step that it may not execute. */
  hasRefused = false;
  readonly #target: ResolvedTarget | undefined;
  readonly #options: LiveOptions;
  readonly #io: Io;
  readonly #open = new Map<string, PageSession>();
  readonly #ending = new Set<Promise<unknown>>();
  #isClosed = false;

  constructor(target: ResolvedTarget | undefined, options: LiveOptions, io: Io) {
    this.#options = options;
    this.#target = target;
    this.#io = io;
  }

  async start(
    { opened, page, facts }: OpenedPage,
    { parameters, labels, rollback }: GivenValues,
  ): Promise<{ readonly id: string; readonly session: PageSession }> {
    if (this.#isClosed) throw new UserError('The server is shutting down');
    if (this.#open.size >= openMax)
      throw new UserError(`There are ${openMax} open runs already: end one with \`end_run\``);
    const linked = [...(page.library?.pages.values() ?? [])];
    const declared = [
      ...facts.parameters,
      ...linked.flatMap((one) => one.runbook?.parameters ?? []),
    ];
    const secret = declared.find(
      ({ type, name }) => type === 'secret' && Object.hasOwn(parameters, name),
    );
    if (secret !== undefined)
      throw new UserError(
        `Unexpected value for the secret \`${secret.name}\`, expected it in the environment of \`runbook mcp\``,
      );
    const { runbook } = page;
    if (rollback) refuseEmptyRollback(runbook);
    refuseUndeclared([page], { param: parameters });
    refuseOtherSystem([labels], this.#target?.name, opened.settings.config);
    const known = {
      ...planningOptions(opened, {}, { target: this.#target, io: this.#io }),
      given: { ...this.#secretsOf(declared), ...parameters },
      labels,
      library: page.library,
      isLive: true,
      isGuided: true,
      rollback,
    };
    refuseProblems(settleParameters(runbook, undefined, known).problems);
    const plan = { ...planRun(runbook, undefined, known), timeoutMs: Number.POSITIVE_INFINITY };
    refuseShellSyntax(plan, known.supplied);
    refuseLabelsAsCode(plan, known, Object.keys(parameters));
    const io = this.#io;
    const options = { ...this.#options, rollback };
    const session = await PageSession.start(
      new Engine({ opened, plans: [plan], options, io }),
      plan,
      io,
    );
    if (this.#isClosed) {
      await session.end();
      throw new UserError('The server is shutting down');
    }
    const id = randomWord();
    this.#open.set(id, session);
    return { id, session };
  }

  get(id: string): PageSession {
    const session = this.#open.get(id);
    if (session !== undefined) return session;
    throw new UserError(`Unexpected run \`${id}\`, expected one that \`start_runbook\` began`);
  }

  async end(id: string): Promise<{ readonly journal: string; readonly aftermath: string }> {
    const session = this.get(id);
    this.#open.delete(id);
    this.hasRefused ||= session.led.hasRefused;
    const ending = session.end();
    this.#ending.add(ending);
    const { teardown, aftermath } = await ending.finally(() => this.#ending.delete(ending));
    const lines = teardown === undefined ? aftermath : [teardown, ...aftermath];
    return { journal: session.led.live.journal.path, aftermath: lines.join('\n') };
  }

  /** The assistant is gone, so what its runs have left behind goes to the log of the server. */
  async endAll(): Promise<void> {
    this.#isClosed = true;
    const endOpen = async (id: string): Promise<void> => {
      const { aftermath } = await this.end(id);
      if (aftermath !== '') await this.#io.stderr.write(`${aftermath}\n`);
    };
    const ends = [...this.#ending, ...[...this.#open.keys()].map(endOpen)];
    await Promise.allSettled(ends);
    await Promise.all(ends);
  }

  #secretsOf(parameters: OpenedPage['facts']['parameters']): Readonly<Record<string, string>> {
    return Object.fromEntries(
      parameters
        .filter(({ type }) => type === 'secret')
        .flatMap(({ name }) => {
          const value = this.#io.env[name];
          return value === undefined ? [] : [[name, value] as const];
        }),
    );
  }
}
