// The shell variables of one run from all sources, and the secrets among them.

import type { KeptVariables } from '../execute/kept-variables.ts';
import { judgeStep } from '../judge/judge-step.ts';
import { decode } from '../judge/printable.ts';
import { maskVerdict } from '../mask/mask-report.ts';
import type { Masker } from '../mask/masker.ts';
import { maskerOf } from '../mask/plan-masker.ts';
import { mayHoldUnknownSecret, withhold } from '../mask/unknown-secret.ts';
import type { Observation } from '../model/observation.ts';
import { refuseValue, shortestSecret } from '../model/parameter-value.ts';
import { isTeardown, type Plan, type PlannedPhase } from '../model/plan.ts';
import type { Step } from '../model/runbook.ts';
import type { Verdict } from '../model/verdict.ts';

type Values = Readonly<Record<string, string>>;

export class RunValues {
  readonly #plan: Plan;
  /** Masks all output and reports of the run. */
  readonly masker: Masker;
  /** The reason why no step may run with these values. */
  #refusal: string | undefined;
  #fixture: Values = {};
  #page: Values = {};
  /** What the steps have set in their shell, for the shell of Teardown. */
  readonly #kept = { fixture: new Map(), page: new Map() } as {
    fixture: KeptVariables;
    page: KeptVariables;
  };

  /** `env`: environment of the shells, which may contain secrets named in the config. */
  constructor(plan: Plan, env: Values) {
    this.#plan = plan;
    this.masker = maskerOf(plan, env);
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
    return this.#fixture;
  }

  /** In the fixture's shells its captures take precedence, in the page's shells the caller's parameters. */
  of(phase: PlannedPhase): Values {
    const { parameters } = this.#plan;
    return isOfFixture(phase)
      ? { ...parameters, ...this.#fixture }
      : { ...this.#fixture, ...parameters, ...this.#page };
  }

  /** Stores captured values for the shells of later phases. */
  take(phase: PlannedPhase, captured: Values): void {
    this.#learn(captured);
    if (isOfFixture(phase)) this.#fixture = { ...this.#fixture, ...captured };
    else this.#page = { ...this.#page, ...captured };
    if (phase.kind === 'fixture-setup') this.#checkParameters(captured);
  }

  /** Stores variables of the phase's shell for Teardown. */
  keep(phase: PlannedPhase, variables: KeptVariables): void {
    this.#learn(Object.fromEntries([...variables].map(([name, { value }]) => [name, value])));
    const whose = isOfFixture(phase) ? 'fixture' : 'page';
    this.#kept[whose] = new Map([...this.#kept[whose], ...variables]);
  }

  /** Empty but for Teardown. */
  keptFor(phase: PlannedPhase): KeptVariables {
    if (!isTeardown(phase)) return new Map();
    return this.#kept[isOfFixture(phase) ? 'fixture' : 'page'];
  }

  /** Masks secrets in the verdict, except in the captured values. */
  async judge(phase: PlannedPhase, step: Step, observation: Observation): Promise<Verdict> {
    const verdict = refuseShortCapture(
      this.#plan,
      await judgeStep(step, observation, this.of(phase)),
    );
    this.#learn(verdict.captured);
    const { captured } = verdict;
    const safe = mayHoldUnknownSecret(step, verdict) ? withhold(verdict) : verdict;
    if (this.masker.isEmpty || safe.outcome === 'pass') return safe;
    const inLines = this.masker.within(decode(observation.stdout), decode(observation.stderr));
    return { ...maskVerdict(safe, inLines), captured };
  }

  #learn(values: Values): void {
    for (const name of this.#plan.secrets) {
      const value = Object.hasOwn(values, name) ? values[name] : undefined;
      if (value !== undefined) this.masker.add(name, value);
    }
  }

  /** Values that the fixture captures for the page's parameters must be valid too. */
  #checkParameters(captured: Values): void {
    const { parameters } = this.#plan.runbook.runbook ?? { parameters: [] };
    for (const parameter of parameters) {
      const { name } = parameter;
      if (Object.hasOwn(this.#plan.parameters, name)) continue;
      const value = Object.hasOwn(captured, name) ? captured[name] : undefined;
      const refused = value === undefined ? undefined : refuseValue(parameter, value);
      if (refused !== undefined) this.#refusal ??= `${refused} (captured by the fixture)`;
    }
  }
}

function isOfFixture({ kind }: PlannedPhase): boolean {
  return kind === 'fixture-setup' || kind === 'fixture-teardown';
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
