// The shell of a phase that a person or an assistant leads. It may end at any time, also between two steps, so its state
// is noted after each step: a new shell gets that state, and the lead learns what could not be restored.

import type { PlannedPhase } from '../model/plan.ts';
import type { Step } from '../model/runbook.ts';
import { decodeArray } from '../model/shell-array.ts';
import type { ShellParts } from '../model/shell-parts.ts';
import { assignedNames } from '../model/step-variables.ts';
import { listCalledFunctions, readShellFacts } from '../page/bash/facts.ts';
import type { Bindings } from '../plan/walk/state.ts';
import { bindText, readBindings } from '../shell/bindings.ts';
import { prependKubeConfig, readClientSettings } from '../shell/client-settings.ts';
import type { Session } from '../shell/session.ts';
import {
  differences,
  isExported,
  readState,
  restoreParts,
  type ShellState,
} from '../shell/shell-state.ts';
import type { RunSessions } from './sessions.ts';
import { NoShell } from './shells/no-shell.ts';
import type {
  InspectOptions,
  RanStep,
  ShellAccess,
  ShellClients,
  ShellLoss,
  ShellView,
} from './step-controller.ts';
import type { RunValues } from './values/values.ts';

export interface LedShellOf {
  readonly phase: PlannedPhase;
  readonly sessions: RunSessions;
  readonly values: RunValues;
  /** Reports the background steps that have failed since they passed. */
  readonly checkJobs: () => Promise<unknown>;
}

export class LedShell {
  readonly #of: LedShellOf;
  #session: Session | NoShell;
  /** Of the last shell that answered: as it began, and as it was seen last. */
  #known: { readonly first: ShellState; readonly last: ShellState } | undefined;
  /** Whether the result of a step has said that the shell is gone. */
  #isLossTold = false;
  /** The lead has decided on what it saw in this shell, so the step must not run in another. */
  #isInspected = false;
  #isCurrent = false;
  #keptLoss: ShellLoss | undefined;
  /** The last answer about each variable that was no string, for when the shell is gone. */
  readonly #arrays = new Map<string, string | null>();

  private constructor(of: LedShellOf, session: Session | NoShell) {
    this.#of = of;
    this.#session = session;
  }

  static async open(of: LedShellOf): Promise<LedShell> {
    return await LedShell.watch(of, await of.sessions.open(of.phase));
  }

  /** Follows the state of a shell that is open already. */
  static async watch(of: LedShellOf, session: Session | NoShell): Promise<LedShell> {
    const shell = new LedShell(of, session);
    await shell.#read();
    return shell;
  }

  readonly inspect = async (options: InspectOptions = {}): Promise<ShellView> => {
    const { variables = {}, directory, probes } = options;
    if (probes === true) await this.#read();
    const loss = (await this.#renewIfLost()) ?? this.#keptLoss;
    this.#keptLoss = options.keepsLoss === true ? loss : undefined;
    if (probes === true) await this.#of.checkJobs();
    await this.#set(variables, directory);
    return { ...(await this.look()), ...(loss !== undefined && { loss }) };
  };

  /** Only looks at the shell, and replaces none that has ended. */
  readonly look = async ({ probes }: Pick<InspectOptions, 'probes'> = {}): Promise<ShellView> => {
    if (probes === true) await this.#read();
    this.#isInspected = true;
    const own = this.#own();
    return {
      values: this.#known?.last.values ?? new Map(),
      functions: new Set(this.#known?.last.functions.keys()),
      directory: this.#known?.last.directory,
      isCurrent: this.#isCurrent,
      own,
    };
  };

  /** Whether somebody has looked at the shell since its last step. */
  get isInspected(): boolean {
    return this.#isInspected;
  }

  get access(): ShellAccess {
    const { inspect, read, listExported, isOwn, listIndirect, clients } = this;
    const { masker } = this.#of.values;
    return { inspect, read, listExported, isOwn, listIndirect, clients, masker };
  }

  readonly read = async (names: readonly string[]): Promise<Bindings> => {
    const session = this.#session;
    const last = this.#known?.last;
    const isString = (name: string): boolean =>
      /^declare -[^aAn ]+ /.test(last?.variables.get(name) ?? '') &&
      decodeArray(last?.values.get(name) ?? '') === undefined;
    // The state has an array only as one text, and an empty one may be missing in it.
    const others = names.filter((name) => name !== 'PWD' && !isString(name));
    const answers = session instanceof NoShell ? undefined : await readBindings(others, session);
    for (const [name, value] of Object.entries(answers ?? {})) this.#arrays.set(name, value);
    const find = (name: string): string | null | undefined => {
      if (name === 'PWD') return last?.directory;
      const isAnswered = others.includes(name) && this.#arrays.has(name);
      return isAnswered ? this.#arrays.get(name) : last?.values.get(name);
    };
    return Object.fromEntries(names.map((name) => [name, find(name) ?? null]));
  };

  readonly isOwn = (name: string): boolean => this.#own().variables.includes(name);

  readonly listExported = (): readonly string[] => {
    const last = this.#known?.last;
    return last ? this.#own().variables.filter((name) => isExported(last, name)) : [];
  };

  readonly listIndirect = ({ language, code }: Step, names: readonly string[]): string[] => {
    const functions = language === 'shell' ? this.#known?.last.functions : undefined;
    const called = listCalledFunctions(code, functions ?? new Map());
    const assigned = called.flatMap((text) => assignedNames({ shell: readShellFacts(text) }));
    return names.filter((name) => assigned.includes(name));
  };

  readonly clients: ShellClients = {
    identify: () => this.#session,
    read: async () => {
      const [session, last] = [this.#session, this.#known?.last];
      if (session instanceof NoShell || last === undefined) return undefined;
      return await readClientSettings(last, session);
    },
    set: (bindings) => this.#amend(async (session) => session.prepend(bindText(bindings))),
    prependKubeConfig: (text) =>
      this.#amend((session, last) => prependKubeConfig(text, last, session)),
  };

  /** Changes variables as if the shell had begun with them, so that no journal takes them for a step's. */
  async #amend(change: (session: Session, last: ShellState) => Promise<void>): Promise<void> {
    const [session, known] = [this.#session, this.#known];
    if (session instanceof NoShell || known === undefined) return;
    const own = this.#own().variables;
    await change(session, known.last);
    const last = await this.#read();
    if (last === undefined) return;
    const variables = new Map(known.first.variables);
    for (const name of differences(known.last, last).variables) {
      if (own.includes(name)) continue;
      const declaration = last.variables.get(name);
      if (declaration === undefined) variables.delete(name);
      else variables.set(name, declaration);
    }
    this.#known = { first: { ...known.first, variables }, last };
  }

  readonly bind = async ({ PWD: directory, ...bindings }: Bindings): Promise<void> => {
    await this.inspect({ keepsLoss: true, directory: directory ?? undefined });
    this.#of.values.bind(this.#of.phase, bindings);
    if (!(this.#session instanceof NoShell)) this.#session.prepend(bindText(bindings));
    await this.#read();
  };

  async run<Ran extends RanStep>(
    step: Step,
    variables: Readonly<Record<string, string>>,
    execute: (session: Session | NoShell) => Promise<Ran>,
  ): Promise<Ran> {
    if (!this.#isInspected) await this.#renewIfLost();
    this.#isInspected = false;
    await this.#set(variables);
    const before = this.#known?.last;
    const ran = await execute(this.#session);
    const after = await this.#read();
    const isShellLost = this.#session instanceof NoShell || this.#session.isLost;
    this.#isLossTold = isShellLost;
    if (before === undefined) return { ...ran, isShellLost };
    if (after === undefined) {
      return { ...ran, isShellLost, unknown: assignedNames(step) };
    }
    const changed = differences(before, after);
    const names = changed.variables.filter((name) => !Object.hasOwn(ran.captured, name));
    const assigned = new Map(names.map((name) => [name, after.values.get(name)]));
    this.#passOn(assigned);
    return { ...ran, isShellLost, changed: { ...changed, variables: assigned } };
  }

  async close(): Promise<void> {
    if (this.#of.phase.kind === 'steps') await this.#of.checkJobs();
    if (!(this.#session instanceof NoShell)) await this.#of.sessions.close(this.#session);
  }

  /** A parameter or capture that a step has overwritten keeps the new value in later shells. */
  #passOn(assigned: ReadonlyMap<string, string | undefined>): void {
    const { phase, values } = this.#of;
    for (const [name, value] of assigned) {
      if (value !== undefined && Object.hasOwn(values.of(phase), name))
        values.take(phase, { [name]: value });
    }
  }

  async #set(variables: Readonly<Record<string, string>>, directory?: string): Promise<void> {
    if (Object.keys(variables).length === 0 && directory === undefined) return;
    this.#of.values.take(this.#of.phase, variables);
    const session = this.#session;
    if (session instanceof NoShell) return;
    session.export(variables);
    if (directory !== undefined && this.#known !== undefined)
      await restoreParts({ variables: [], functions: [], directory }, this.#known.last, session);
    await this.#read();
  }

  #own(): ShellParts {
    const known = this.#known;
    return known ? differences(known.first, known.last) : { variables: [], functions: [] };
  }

  async #read(): Promise<ShellState | undefined> {
    const last = this.#session instanceof NoShell ? undefined : await readState(this.#session);
    this.#isCurrent = last !== undefined;
    if (last !== undefined) this.#known = { first: this.#known?.first ?? last, last };
    return last;
  }

  /** Undefined also if the new shell does not start: the step reports that, and the next call tries again. */
  async #renewIfLost(): Promise<ShellLoss | undefined> {
    const { phase, sessions, values } = this.#of;
    const session = await sessions.renewIfLost(phase, this.#session);
    if (session === this.#session) return undefined;
    this.#session = session;
    this.#isCurrent = false;
    const first = session instanceof NoShell ? undefined : await readState(session);
    if (session instanceof NoShell || first === undefined) return undefined;
    const wanted = this.#known?.last;
    const own = this.#own();
    // The new shell has the parameters and captures already, also those that were given after the loss.
    const given = values.of(phase);
    const variables = own.variables.filter(
      (name) => !Object.hasOwn(given, name) || wanted?.values.has(name) === false,
    );
    if (wanted !== undefined) await restoreParts({ ...own, variables }, wanted, session);
    const last = await readState(session);
    if (last === undefined) return undefined;
    this.#known = { first, last };
    this.#isCurrent = true;
    if (wanted === undefined) return undefined;
    const off = differences(last, wanted);
    const isTold = this.#isLossTold;
    this.#isLossTold = false;
    const lost = {
      variables: variables.filter((name) => off.variables.includes(name)),
      functions: own.functions.filter((name) => off.functions.includes(name)),
      ...(own.directory !== undefined &&
        off.directory !== undefined && { directory: off.directory }),
    };
    return { isTold, lost };
  }
}
