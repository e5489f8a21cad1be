// The type of `export const config` in a config file. Plain types, so that a config needs no dependencies.

import type { WorkingFolder } from '../../model/plan.ts';
import type { StatedPolicy } from '../../model/policy.ts';
import type { RequirableKey } from '../../model/review.ts';

/** Unknown keys are errors. */
export interface RunbookConfig {
  /** Folders to prepend to `PATH` in every shell, relative to the config file. Default: none. */
  readonly path?: readonly string[];
  /** Environment variables of every shell, with their values. Default: none. */
  readonly env?: Readonly<Record<string, string>>;
  /** The caller's variables that tests get, besides those in `secrets` and `inputs.env`. `NAME_*` stands for all with that prefix. Default: a few such as `PATH`, proxies and certificates. */
  readonly passEnv?: readonly string[];
  /** The commands that read steps from standard input, by language or by the value of `client=`, such as `{ replica: 'psql -h "$REPLICA"', ruby: 'ruby -' }`. Default: `psql` for `sql`, `python3 -` for `python`, and Node for `node`. */
  readonly clients?: Readonly<Record<string, string>>;
  /**
   * Where the steps begin: in the working directory of the caller, in the folder of the page, or in an empty folder that
   * is removed after the run, so that pages cannot disturb each other. Default: `caller`.
   */
  readonly folder?: WorkingFolder;
  /** Whether pages without a fixture or a target may change the host that runs them. Default: only those that say `local: true`. */
  readonly local?: boolean;
  /** Required sections of every runbook, in order. Default: none. */
  readonly template?: readonly (string | TemplateSectionConfig)[];
  /** The keys that every runbook must have below `runbook:`. Default: none. */
  readonly requiredKeys?: readonly RequirableKey[];
  /** After how many days a runbook is due for its next review. Default: never. */
  readonly reviewIntervalDays?: number;
  /** Environment variables whose values are masked in all output. Default: none. */
  readonly secrets?: readonly string[];
  /** Prometheus rule files or patterns, relative to the config file, with the valid alert names. As an object, it also makes `check` follow the link of every alert. Default: any name. */
  readonly alerts?: readonly string[] | AlertsConfig;
  /** Severity of single checks, such as `'check/sleep': 'off'`. A severity also turns on an optional check, such as `check/shellcheck`. Default: that of each check. */
  readonly rules?: Readonly<Record<string, 'error' | 'warning' | 'off'>>;
  /** Most lines that `check/long-change` allows in a change, without comments and empty lines. Default: 5. */
  readonly maxChangeLines?: number;
  /** Base URL of the diagnostics' documentation, for links `URL/reference/errors/CODE/`. Default: none. */
  readonly docs?: string;
  /** The Starlight site that publishes the pages. With it, `check` finds dead links. Default: none. */
  readonly site?: SiteConfig;
  /** What `runbook drill` asks of an alert, besides its arrival, its link and its end. Default: nothing. */
  readonly drill?: DrillConfig;
  /** Whether `run` reuses the verdict of a run that passed, if nothing that it depends on has changed. Default false. */
  readonly reuse?: boolean;
  /** What a verdict depends on besides the steps of the page and its fixture, and the parameters. Default: every file that git does not ignore, and no variable. */
  readonly inputs?: InputsConfig;
  /** The commands of your own programs, each with its options, such as `{ 'tool drain <node>': ['--within <time>'] }`, or a module that exports such a table as `commands`. `check` compares every call on a page with it. Default: none. */
  readonly usage?: CommandTable | string;
  /** Folders in which the page of an alert is looked for, relative to the config file. Default: the working directory. */
  readonly pages?: readonly string[];
  /** The file that `runbook record` writes, or a pattern for several. `judge` and `run --changed` read it, and a scenario that ends worse than it did there fails. Default: none. */
  readonly record?: string;
  /** Whether the record keeps what the steps print, so that `judge` can check an edited expectation. Default: as `site.examples`. */
  readonly recordOutput?: boolean;
  /** `PAGE#STEP`, relative to the config file: a read-only step whose output each diagnosis shows as *What changed*. Default: none. */
  readonly whatChanged?: string;
  /** The chat that is told when a run on a target begins to change it, and when that run ends. Default: none. */
  readonly chat?: ChatConfig;
  /** The target that applies without `--target`. Default: `local`. */
  readonly defaultTarget?: string;
  /** Environments for `--target`, by name. `local`, which uses the pages' fixtures, always exists. Default: none. */
  readonly targets?: Readonly<Record<string, TargetConfig>>;
}

export interface AlertsConfig {
  /** Prometheus rule files or patterns, relative to the config file. */
  readonly rules: readonly string[];
  /** The folder with the site's pages, relative to the config file. */
  readonly folder: string;
  /** The address at which that folder is published. */
  readonly url: string;
  /** What gives the pages their addresses. `none`: links lead to the Markdown files, as on GitHub. */
  readonly generator: 'starlight' | 'hugo' | 'mkdocs' | 'docusaurus' | 'none';
  /** Alerts that need no page in this folder. Default: none. */
  readonly without?: readonly string[];
  /** What notifications put before a link that is not a complete URL. Default: such a link is a mistake. */
  readonly linkPrefix?: string;
  /** Whether notifications add the alert's labels to its link, so that the rules need not. Default false. */
  readonly linksGetLabels?: boolean;
}

export interface ChatConfig {
  /** The URL of an incoming webhook, or a file that has it, relative to the config file. */
  readonly webhook: string;
  /** How the chat marks up text. Default: guessed from the URL, or else `slack`. */
  readonly format?: 'slack' | 'markdown' | 'discord' | 'json';
}

export interface SiteConfig {
  /** The folder with its pages, relative to the config file. */
  readonly folder: string;
  /** Addresses that exist without a page or a file in `public/`, such as `/calculator/`, or `/grafana/*` for another application. Default: none. */
  readonly routes?: readonly string[];
  /** Astro's `base`, if your links include it. A path outside it may then be another application's. Default: links need no base. */
  readonly base?: string;
  /** The keys of Starlight's `locales`, the default one first, such as `['root', 'de']`. Default: one language. */
  readonly locales?: readonly string[];
  /** New addresses for those that the plugin adds, such as `{ '/status/': '/runbook-status/' }`. Default: none. */
  readonly move?: Readonly<Record<string, string>>;
  /** Whether reports of tests keep the output of steps that pass, so that the site shows it. Default false. */
  readonly examples?: boolean;
}

/** In the names of alerts, `*` stands for any text. */
export interface DrillConfig {
  /** How long to wait for an alert, and for its end. Default: `15m`. */
  readonly within?: string;
  /** The receiver that wakes people. It must get at most one incident for a fault, and in time. Default: none. */
  readonly pager?: { readonly receiver: string; readonly within: string };
  /** Modules that export a function `check`, relative to the config file. Default: none. */
  readonly checks?: readonly string[];
  /** By alert, when it ends after the fix, if that is too late to wait for. Default: none. */
  readonly endsWithin?: Readonly<Record<string, string>>;
  /** Alerts that always fire. Their fixture must wait until they stay away. Default: none. */
  readonly heartbeats?: readonly string[];
  /** Alerts that the load of other drills would raise. They run before the others. Default: none. */
  readonly alone?: readonly string[];
  /** Alerts whose diagnosis `runbook receive` must post before the page begins. Default: none. */
  readonly diagnosed?: readonly string[];
}

export interface InputsConfig {
  /** Files, folders or patterns, relative to the config file. Each must match a file. Default: every file that git does not ignore, apart from pages and the runner's outputs. */
  readonly files?: readonly string[];
  /** Names of environment variables. Default: none. */
  readonly env?: readonly string[];
  /** The files and folders that only certain commands depend on, such as `{ 'tool backup': ['src/backup'] }`, or a module that exports such a table as `commands`. All other files concern every run. Default: none. */
  readonly commands?: CommandTable | string;
}

/** A list of texts for each command of a program. */
export type CommandTable = Readonly<Record<string, readonly string[]>>;

export interface TemplateSectionConfig {
  readonly title: string;
  /** `table`: the section must contain a table. `steps`: any section with steps. Default: only the title is checked. */
  readonly contains?: 'table' | 'steps';
  /** `decision`: a page with a decision or `refusals` does not need the section. Default: every page does. */
  readonly unless?: 'decision';
}

export interface TargetConfig {
  /** Command prefix that enters the target, such as `ssh ops@host`, split like in a shell. Default: the local shell. */
  readonly shell?: string;
  /** Other commands for some of the `clients`. Default: none. */
  readonly clients?: Readonly<Record<string, string>>;
  /** Command prefix that enters a host which all operators share, on which a live run locks its page. Default: `shell`. */
  readonly lock?: string;
  /** Environment variables of its shell, in addition to those of `env`. Default: none. */
  readonly env?: Readonly<Record<string, string>>;
  /** Values for the parameters of any page, such as its own address. `--param` and an alert's labels rank above them, and a page's defaults below. Default: none. */
  readonly parameters?: Readonly<Record<string, string>>;
  /** Values that only `run --read-only` gets, such as any one node. No other run sees them, so they never aim a change. Default: none. */
  readonly checkParameters?: Readonly<Record<string, string>>;
  /** Environment variables whose values are masked in all output, in addition to `secrets`. Default: none. */
  readonly secrets?: readonly string[];
  /** Which steps may run. `open`: all. `production`: refuse destructive steps, and confirm the others that are not read-only. Default: confirm all that are not read-only. */
  readonly policy?: StatedPolicy;
  /** The labels of the alerts that are about it, such as `{ cluster: 'production' }`. Other alerts are not diagnosed on it. Default: all alerts are. */
  readonly labels?: Readonly<Record<string, string>>;
}

/** Returns whether the config asks to commit what the steps of a test print. */
export function recordsOutput({ recordOutput, site }: RunbookConfig): boolean {
  return recordOutput ?? site?.examples ?? false;
}
