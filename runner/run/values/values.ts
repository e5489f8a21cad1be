// The shell variables of one run from all sources, and the secrets among them.

import { dirname, resolve } from 'node:path';
import { judgeStep } from '../../judge/judge-step.ts';
import { decode } from '../../judge/printable.ts';
import { judgeUnchecked } from '../../judge/unchecked.ts';
import { maskAttempts, maskVerdict } from '../../mask/mask-report.ts';
import type { Masker } from '../../mask/masker.ts';
import { maskerOf } from '../../mask/plan-masker.ts';
import {
  mayContainUnknownSecret,
  sourcesOf,
  uses,
  withheldReason,
  withhold,
} from '../../mask/unknown-secret.ts';
import { nameSecrets, secretValues } from '../../mask/unnamed-secrets.ts';
import type { Observation } from '../../model/observation.ts';
import { refuseValue, shortestSecret } from '../../model/parameter-value.ts';
import { isTeardown, listTags, ownerOf, type Plan, type PlannedPhase } from '../../model/plan.ts';
import type { Step } from '../../model/runbook.ts';
import {
  alertVariable,
  drillVariable,
  fixturesVariable,
  runSeedVariable,
  seedVariable,
  tagsVariable,
} from '../../model/scenario.ts';
import type { Verdict } from '../../model/verdict.ts';
import { listPrintedPipelines } from '../../page/bash/printed.ts';
import { type KeptVariables, readVariables } from '../../shell/kept-variables.ts';
import type { Session } from '../../shell/session.ts';
import type { StepExecution } from '../../shell/step-execution.ts';
import { InjectionGuard } from './injection-guard.ts';
import { findNamedCaptures, findOtherSecrets } from './marked-secrets.ts';
import { UndeclaredSecrets } from './undeclared-secrets.ts';

type Values = Readonly<Record<string, string>>;

type Owner = ReturnType<typeof ownerOf>;

export class RunValues {
  readonly #plan: Plan;
  /** Masks all output and reports of the run. */
  readonly masker: Masker;
  readonly undeclared: UndeclaredSecrets;
  readonly guard: InjectionGuard;
  /** The secrets of bystanders, which no output may contain. */
  readonly #planted: readonly string[];
  /** The reason why no step may run with these values. */
  #refusal: string | undefined;
  readonly #captured: Record<Owner, Values> = { fixture: {}, scenario: {}, page: {} };
  /** What the steps have set in their shell, for the shell of Teardown. */
  readonly #kept: Record<Owner, KeptVariables> = {
    fixture: new Map(),
    scenario: new Map(),
    page: new Map(),
  };
  /** The page's variables that a scope has set or removed. */
  readonly #bound = new Map<string, 'set' | 'removed'>();

  /** `env`: environment of the shells, which may contain secrets named in the config. */
  constructor(plan: Plan, env: Values, masker?: Masker) {
    this.#plan = plan;
    this.masker = maskerOf(plan, env, masker);
    this.undeclared = new UndeclaredSecrets(plan, this.masker);
    this.guard = new InjectionGuard(plan);
    const { fixture, scenario } = plan;
    this.#planted = scenario
      ? [...(fixture?.fixture?.audit?.planted ?? []), ...(scenario.facts.planted ?? [])]
      : [];
    for (const secret of this.#planted) this.masker.add('', secret);
    const own = { ...env, ...plan.target?.env };
    for (const name of plan.secrets) {
      const value = Object.hasOwn(own, name) ? own[name] : undefined;
      if (value === undefined || Object.hasOwn(plan.parameters, name)) continue;
      this.#refusal ??= value === '' ? undefined : refuseShortSecret(name, value);
    }
  }

  get refusal(): string | undefined {
    return this.#refusal;
  }

  /** Captures of the fixture, for its own Teardown and for the page. */
  get fixture(): Values {
    return this.#captured.fixture;
  }

  /**
   * In the fixture's shells its captures take precedence, in the page's shells the caller's parameters. In a scenario,
   * the page gets nothing of the test but what the fixture exports.
   */
  of(phase: PlannedPhase): Values {
    const { parameters, scenario, seed, alertName, fixture: document } = this.#plan;
    const { fixture, page } = this.#captured;
    const owner = ownerOf(phase.kind);
    if (owner !== 'page') {
      const drawn = seed && { [seedVariable]: `${seed.own}`, [runSeedVariable]: `${seed.given}` };
      return {
        ...parameters,
        ...(document && {
          [fixturesVariable]: dirname(resolve(document.file)),
          [drillVariable]: this.#plan.drillFolder ?? '',
          [tagsVariable]: listTags(this.#plan).join(' '),
        }),
        ...scenario?.facts.with,
        ...drawn,
        ...(scenario && { [alertVariable]: scenario.facts.alert ?? '' }),
        ...fixture,
        ...this.#captured[owner],
      };
    }
    const isExported = ([name]: readonly [string, string]): boolean =>
      scenario === undefined || document?.fixture?.exports?.includes(name) === true;
    return {
      ...(alertName !== undefined && { [alertVariable]: alertName }),
      ...Object.fromEntries(Object.entries(fixture).filter(isExported)),
      ...Object.fromEntries(
        Object.entries(parameters).filter(([name]) => this.#bound.get(name) !== 'removed'),
      ),
      ...page,
    };
  }

  /** Stores captured values for the shells of later phases. */
  take(phase: PlannedPhase, captured: Values): void {
    this.#learn(captured);
    const owner = ownerOf(phase.kind);
    this.#captured[owner] = { ...this.#captured[owner], ...captured };
    if (phase.kind === 'fixture-setup' && this.#plan.scenario === undefined)
      this.#checkParameters(captured);
  }

  /** Leaves the page with these values alone, as in a new terminal. */
  resetPage(parameters: Values): void {
    this.#captured.page = parameters;
    this.#kept.page = new Map();
    this.#bound.clear();
  }

  /** Follows a loop, a linked page or an undo. Null removes the variable. */
  bind(
    phase: PlannedPhase,
    { PWD: _, ...bindings }: Readonly<Record<string, string | null>>,
  ): void {
    const owner = ownerOf(phase.kind);
    const isOther = ([name]: readonly [string, unknown]): boolean => !Object.hasOwn(bindings, name);
    this.#captured[owner] = Object.fromEntries(
      Object.entries(this.#captured[owner]).filter(isOther),
    );
    this.#kept[owner] = new Map([...this.#kept[owner]].filter(isOther));
    for (const [name, value] of Object.entries(bindings)) {
      if (owner === 'page') this.#bound.set(name, value === null ? 'removed' : 'set');
      if (value !== null) this.take(phase, { [name]: value });
    }
  }

  /** Stores variables of the phase's shell for Teardown. */
  keep(phase: PlannedPhase, variables: KeptVariables): void {
    this.#learn(Object.fromEntries([...variables].map(([name, { value }]) => [name, value])));
    const owner = ownerOf(phase.kind);
    this.#kept[owner] = new Map([...this.#kept[owner], ...variables]);
    for (const [name, { value }] of owner === 'page' ? variables : [])
      if (this.#bound.has(name)) this.#captured.page = { ...this.#captured.page, [name]: value };
  }

  /** The last value that is known without asking a shell. */
  recall(phase: PlannedPhase, name: string): string | null {
    return this.of(phase)[name] ?? this.#kept[ownerOf(phase.kind)].get(name)?.value ?? null;
  }

  /** Empty but for Teardown. */
  keptFor(phase: PlannedPhase): KeptVariables {
    return isTeardown(phase) ? this.#kept[ownerOf(phase.kind)] : new Map();
  }

  /** Masks secrets in the verdict, except in the captured values. */
  async judge(phase: PlannedPhase, step: Step, observation: Observation): Promise<Verdict> {
    const unchecked = phase.kind === 'always' ? judgeUnchecked(step, observation) : undefined;
    const judged = refuseShortCapture(
      this.#plan,
      unchecked ?? (await judgeStep(step, observation, this.of(phase))),
    );
    this.#learn(judged.captured);
    if (judged.outcome !== 'pass') this.masker.learnVariables(findNamedCaptures(step, observation));
    const others = findOtherSecrets(step, observation, judged);
    for (const value of others.values) this.masker.add('', value);
    const verdict: Verdict = others.isIncomplete ? { ...judged, isWithheld: true } : judged;
    const named = verdict.outcome === 'pass' ? nameSecrets(step) : undefined;
    if (named !== undefined) {
      const { captured } = await judgeStep(named, observation, this.of(phase));
      for (const value of secretValues(captured)) this.masker.add('', value);
    }
    this.#learnForms(step, observation);
    // The reason of an attempt is shown at once, but the shell can only be asked after the last one.
    const isRepeated = step.eventually !== undefined || step.stays !== undefined;
    const isEarly = isRepeated && this.maySetSecret(step);
    const safe = isEarly || mayContainUnknownSecret(step, verdict) ? withhold(verdict) : verdict;
    if (safe.outcome === 'pass') return safe;
    return maskVerdict(safe, this.#maskerFor(observation));
  }

  /**
   * Asks the shell for the secrets after a step, which may have set or loaded one, and masks them in what the step did.
   * If it may have set one that cannot be read, its output is withheld.
   */
  async learnSecrets(step: Step, session: Session, tried: StepExecution): Promise<StepExecution> {
    const { secrets } = this.#plan;
    if (step.language !== 'shell') return tried;
    const isAside = step.background !== undefined;
    const read: KeptVariables = isAside ? new Map() : await readVariables(secrets, session);
    for (const [name, { value }] of read) this.masker.add(name, value);
    const isUnread = (name: string): boolean =>
      isAside || session.isLost
        ? this.#maySet(step, name)
        : !read.has(name) && this.#assigns(step, name);
    const areOthersKnown = await this.undeclared.learn(step, session);
    if (secrets.some(isUnread) || !areOthersKnown) {
      const attempts = tried.attempts.map((attempt) =>
        attempt.reason === undefined ? attempt : { ...attempt, reason: withheldReason },
      );
      return { ...tried, attempts, verdict: { ...withhold(tried.verdict), isWithheld: true } };
    }
    if (tried.verdict.outcome === 'pass' && tried.attempts.length <= 1) return tried;
    const masker = this.#maskerFor(tried.observation);
    const attempts = maskAttempts(tried.attempts, masker);
    return { ...tried, attempts, verdict: maskVerdict(tried.verdict, masker) };
  }

  isPlantedIn({ stdout, stderr }: Observation): boolean {
    return this.#planted.some((secret) =>
      [stdout, stderr].some((bytes) => decode(bytes).includes(secret)),
    );
  }

  maySetSecret(step: Step): boolean {
    return this.#plan.secrets.some((name) => this.#maySet(step, name));
  }

  /** A step that uses a secret without a value so far may load it from a file. */
  #maySet(step: Step, name: string): boolean {
    return this.#assigns(step, name) || (!this.masker.knows(name) && uses(step, name));
  }

  /** A copy of a known secret is nothing new. */
  #assigns(step: Step, name: string): boolean {
    return sourcesOf(step, name).some(
      (source) => source === undefined || !this.masker.knows(source),
    );
  }

  #learnForms({ language, code }: Step, { stdout, stderr }: Observation): void {
    const listPipelines = () => (language === 'shell' ? listPrintedPipelines(code) : []);
    for (const bytes of [stdout, stderr])
      this.masker.learnForms(decode(bytes), code, listPipelines);
  }

  #maskerFor({ stdout, stderr }: Observation): Masker {
    return this.masker.within(decode(stdout), decode(stderr));
  }

  #learn(values: Values): void {
    for (const name of this.#plan.secrets) {
      const value = Object.hasOwn(values, name) ? values[name] : undefined;
      if (value !== undefined) this.masker.add(name, value);
    }
    this.masker.learnVariables(Object.entries(values));
  }

  /** Values that the fixture captures for the page's parameters must be valid too. */
  #checkParameters(captured: Values): void {
    const { parameters } = this.#plan.runbook.runbook ?? { parameters: [] };
    for (const parameter of parameters) {
      const { name } = parameter;
      if (Object.hasOwn(this.#plan.parameters, name)) continue;
      const value = captured[name];
      if (value === undefined) continue;
      const refused = refuseValue(parameter, value);
      this.#captured.fixture = { [name]: value, ...this.fixture };
      if (refused !== undefined) this.#refusal ??= `${refused} (captured by the fixture)`;
    }
  }
}

function refuseShortSecret(name: string, value: string): string | undefined {
  if (value.length >= shortestSecret) return undefined;
  return `Unexpected length of the secret \`${name}\`, expected at least ${shortestSecret} characters: shorter secrets cannot be masked`;
}

/** A secret that is too short to be masked must not reach the next step, which might print it. */
function refuseShortCapture(plan: Plan, verdict: Verdict): Verdict {
  for (const [name, value] of Object.entries(verdict.captured)) {
    const reason = plan.secrets.includes(name) ? refuseShortSecret(name, value) : undefined;
    if (reason !== undefined)
      return { ...verdict, outcome: 'error', reason, assertions: 0, captured: {} };
  }
  return verdict;
}
