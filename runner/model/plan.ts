import type { Proof } from './audit.ts';
import type { Clients } from './clients.ts';
import { policyOf, type StatedPolicy } from './policy.ts';
import type { Route } from './route.ts';
import type { FixtureFacts, Runbook, ScenarioFacts, Step } from './runbook.ts';
import { classOf, isChange } from './step-class.ts';

/** In run order. `stand-in` runs in place of a step by hand. */
export const phaseKinds = [
  'fixture-setup',
  'cause',
  'steps',
  'stand-in',
  'teardown',
  'always',
  'mitigation',
  'outcome',
  'scenario-teardown',
  'fixture-teardown',
] as const;

export type PhaseKind = (typeof phaseKinds)[number];

/** Whose steps a phase has. Each of the three has its own shells and variables. */
export function ownerOf(kind: PhaseKind): 'fixture' | 'scenario' | 'page' {
  if (kind === 'steps' || kind === 'teardown') return 'page';
  return kind === 'fixture-setup' || kind === 'fixture-teardown' ? 'fixture' : 'scenario';
}

/**
 * Returns the capture with the command prefix behind which a phase runs, or undefined for the local shell. A scenario
 * breaks things, so it leaves the place of its page only if the fixture says so.
 */
export function findShellVariable(
  { shell, scenarioShell = shell }: FixtureFacts,
  kind: PhaseKind,
): string | undefined {
  const scenario = scenarioShell === 'local' ? undefined : scenarioShell;
  return { page: shell, scenario, fixture: undefined }[ownerOf(kind)];
}

/** Steps that run in the same shell. */
export interface PlannedPhase {
  readonly kind: PhaseKind;
  /** The Markdown file that contains the steps. */
  readonly file: string;
  readonly steps: readonly Step[];
  /** `bystanders` come before the Cause itself, and `reboot` after the Outcome itself. */
  readonly part?: 'bystanders' | 'reboot';
  /** For the Teardown of a linked page that was used several times: the parameters of this use. */
  readonly elements?: Readonly<Record<string, string>>;
}

/** Teardown is not interrupted by signals; it has its own deadlines. */
export function isTeardown({ kind }: PlannedPhase): boolean {
  return kind.endsWith('teardown');
}

/**
 * The folder of the runner's caller, of the page, or an empty one that is removed after the run, so that pages cannot
 * disturb each other.
 */
export type WorkingFolder = 'caller' | 'page' | 'new';

/** The seed of a run without `--seed`. */
export const defaultSeed = 1;

/** Everything that a run will do, in order, and everything that its decisions can lead to. */
export interface Plan {
  readonly runbook: Runbook;
  readonly fixture?: Runbook;
  readonly phases: readonly PlannedPhase[];
  /** Time limit for the `steps` phase in milliseconds. */
  readonly timeoutMs: number;
  /** Absent: no step of the run has a decision. */
  readonly route?: Route;
  /** The first step of a Rollback that follows the other steps, even if a row ends them early. Absent: none follows. */
  readonly rollbackFrom?: string;
  /** The trouble that the page is run against. Absent: none. */
  readonly scenario?: PlannedScenario;
  /** What the scenario proves besides its Outcome. Absent: nothing. */
  readonly proofs?: readonly Proof[];
  /** The caller's seed, and the one that this run draws from. Absent: it draws nothing. */
  readonly seed?: { readonly given: number; readonly own: number };
  /** Values of parameters known before the run. Captures of the fixture are added later. */
  readonly parameters: Readonly<Record<string, string>>;
  /** The caller's values that answer questions. An alert's label or a default never does. Absent: none. */
  readonly answers?: Readonly<Record<string, string>>;
  /** Absent: no linked page takes a parameter from a label of the alert. */
  readonly alert?: AlertValues;
  /** In a diagnosis, the label `alertname`, which the page's steps get. Absent: they get none. */
  readonly alertName?: string;
  /** The main path of an earlier run, whose changes this run undoes after its Setup. Absent: it undoes none. */
  readonly undoneSteps?: readonly Step[];
  /** Shell variables whose values are masked in all output and reports. */
  readonly secrets: readonly string[];
  /** The caller's variables that a test gets besides the fixed ones. A `*` at the end stands for any text. Absent: none. */
  readonly passEnv?: readonly string[];
  /** Where the local shells begin. Absent: `caller`. */
  readonly workingFolder?: WorkingFolder;
  /** For the `workingFolder` of the caller, that of the run which this one continues. Default: today's. */
  readonly callersFolder?: string | undefined;
  /** Whether the steps act on a system that nothing puts back afterwards. Absent: no. */
  readonly isLive?: boolean;
  /** Whether the page or the config says `local: true`, so that steps may change the caller's host. Absent: no. */
  readonly isLocal?: boolean;
  /** Parts of the page that a test would run, and this live run does not. Absent: none. */
  readonly leftOut?: readonly LeftOut[];
  /** How the run differs from the page's own test, which decides what the record takes of it. Absent: it does not. */
  readonly variant?: Variant;
  /** The folder in which a drill's fixture leaves the notifications. Absent: it is no drill. */
  readonly drillFolder?: string;
  /** If present, the steps run there, without a fixture. */
  readonly target?: PlannedTarget;
}

/** In the control `idle`, the page does nothing. In `hand-over`, it prints everything, and stops. */
export const controlKinds = ['idle', 'hand-over'] as const;

export type ControlKind = (typeof controlKinds)[number];

/** Only the failure of a `trial` counts. It ends early, goes on where a test would have ended, or is a drill. */
export type Variant = 'trial' | ControlKind;

export function isControl(plan: Plan): plan is Plan & { readonly variant: ControlKind } {
  return controlKinds.some((kind) => kind === plan.variant);
}

export interface AlertValues {
  /** Those that linked pages ask for. Null: the alerts disagree. */
  readonly labels: Readonly<Record<string, string | null>>;
  /** The page's own parameters for which neither the caller nor the alert has a value. */
  readonly defaults: readonly string[];
}

export interface PlannedScenario {
  readonly file: string;
  readonly title: string;
  readonly sha256: string;
  readonly facts: ScenarioFacts;
  /** Its section *By hand*. */
  readonly standIn: readonly Step[];
}

/** A named environment from the config. */
export interface PlannedTarget {
  readonly name: string;
  /** Command prefix that enters the target, such as `ssh`, `ops@host`. Empty: the local shell. */
  readonly prefix: readonly string[];
  /** Command prefix that enters the host on which pages are locked. Absent: `prefix`. */
  readonly lockPrefix?: readonly string[];
  /** Environment variables of the shell. */
  readonly env: Readonly<Record<string, string>>;
  /** These take the place of the config's own. Absent: none. */
  readonly clients?: Clients;
  /** Absent: every step that is not marked read-only needs a confirmation. */
  readonly policy?: StatedPolicy;
  /** Whether it is the system of a running test, as when a drill is diagnosed. Absent: no. */
  readonly isOfTest?: boolean;
}

export interface LeftOut {
  /** `repetition`: the steps run, but once. */
  readonly kind: 'rollback' | 'repetition';
  readonly steps: readonly string[];
}

/** Whether the run must treat the step as a change. */
export function mayChange(step: Step, { target }: Plan): boolean {
  const guardsUnclassed = target !== undefined && policyOf(target.policy).unclassed !== 'run';
  return isChange(step) || (guardsUnclassed && classOf(step) === 'unclassed');
}

/** Whether the run is a test: it has a fixture or a scenario, and no real target. */
export function isTest({ fixture, scenario, target }: Plan): boolean {
  if (target !== undefined) return target.isOfTest === true;
  return fixture !== undefined || scenario !== undefined;
}

/** Those of the page, then those of the scenario. */
export function listTags({ runbook, scenario }: Plan): readonly string[] {
  return [...(runbook.runbook?.tags ?? []), ...(scenario?.facts.tags ?? [])];
}
