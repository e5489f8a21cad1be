import type { AuditFacts } from './audit.ts';
import type { Decision, Loop } from './decision.ts';
import type { Expectation } from './expectation.ts';
import type { ExpectedScreen, ScreenPatterns } from './first-screen.ts';
import type { Parameter } from './parameter.ts';
import type { ShellFacts, VariableRead } from './shell-facts.ts';
import type { SourceSpan } from './source.ts';

/** Effect of a step on the target, as its page states it. `unknown`: nobody has looked yet. */
export type StepRisk = 'read-only' | 'unclassed' | 'mutating' | 'destructive' | 'unknown';

/** A command that is known to change a system. */
export interface RecognisedChange {
  readonly risk: 'mutating' | 'destructive';
  /** For messages, such as `kubectl delete`. */
  readonly command: string;
}

/** A file that an SQL step includes. The offsets are those of its `\i`. */
export interface IncludedFile {
  readonly start: number;
  readonly end: number;
  /** It has the text of the files that it includes itself. */
  readonly text: string;
}

/** What the execution of an SQL step needs to know of its text. */
export interface SqlFacts {
  /** Whether the runner puts one transaction around it. */
  readonly isOneTransaction: boolean;
  /** The variables that it takes from its shell. With a fallback, psql has a value of its own. */
  readonly values: readonly { readonly name: string; readonly hasFallback: boolean }[];
  /** The offsets in `code` from which it may commit or quit. */
  readonly commitsAt: readonly number[];
  /** The offset of each `\q`, and then that of the end. */
  readonly ends: readonly { readonly at: number; readonly lacksSemicolon: boolean }[];
  /** The first of its functions or commands that a rollback may not take back, such as `pg_promote()`. */
  readonly outsideEffect?: string;
  /** Those of its files that could be read. Added to a step with `\i` when the page is loaded, not by the parser. */
  readonly included?: readonly IncludedFile[];
}

/** One executable code block. */
export interface Step {
  /** Unique in the file: the `name=` attribute, or `step-N` in document order, from 1. */
  readonly id: string;
  /** Text of the nearest heading above that is not a tab's, for display. */
  readonly title: string;
  /** `shell` is for the page's shell itself, and `text` for a person. Any other, such as `sql`, is for a client. */
  readonly language: string;
  /** The name of its client in the config. Absent: that of its language. */
  readonly client?: string;
  /** The client's command, if the config names one. Added when the page is loaded, not by the parser. */
  readonly command?: string;
  /** The variables that this command takes from the shell. */
  readonly commandReads?: readonly VariableRead[];
  /** For SQL: its page asks for no transaction around it. */
  readonly transaction?: 'none';
  /** Only an SQL step has these. */
  readonly sql?: SqlFacts;
  /** What its code does with the shell. Absent: nothing. */
  readonly shell?: ShellFacts;
  /** The exact commands, as a reader would copy them, without a final newline. */
  readonly code: string;
  /** Line of the first command in the Markdown file, used in the shell's error messages. */
  readonly codeLine: number;
  /** From the opening to the closing fence line. */
  readonly span: SourceSpan;
  /** `unclassed` if the page states none. Decisions go by `classOf`, not by this. */
  readonly risk: StepRisk;
  /** The gravest change among its commands. Added when the page is loaded, not by the parser. */
  readonly recognised?: RecognisedChange;
  /** For a change, the variables that it needs and that nothing on its page sets. Absent: none. */
  readonly outerNames?: readonly string[];
  /** Time limit for one attempt in milliseconds. Default 60,000. */
  readonly timeoutMs: number;
  /** If present, the step is repeated until all expectations hold or the deadline is reached. */
  readonly eventually?: {
    /** Time limit for all attempts together in milliseconds, including a running one. */
    readonly withinMs: number;
    /** Milliseconds from the end of one attempt to the start of the next. Default 500. */
    readonly everyMs: number;
  };
  /** If present, all expectations must hold in every attempt for this long without interruption. */
  readonly stays?: {
    /** Milliseconds from the first attempt that holds. */
    readonly forMs: number;
    /** Milliseconds from the end of one attempt to the start of the next. Default 500. */
    readonly everyMs: number;
  };
  /**
   * If present, the step runs in the background until the page's steps end. It passes when all expectations hold for
   * the output so far, which must happen within this time. Its exit code is only checked if it ends before that.
   */
  readonly background?: {
    /** In milliseconds. Default 30,000. */
    readonly readyWithinMs: number;
  };
  /** For commands of a `console` transcript: merges standard error into standard output, like a terminal. */
  readonly mergesStderr?: boolean;
  /** Whether only a person can do it, so that it is never executed. Absent: no. */
  readonly isByHand?: boolean;
  /** In a live run, a colleague must approve it. Absent: only if the policy says so. */
  readonly needsSecondPerson?: true;
  /** Whether it is a step by hand for which no other step has to wait. Absent: no. */
  readonly isForLater?: boolean;
  /** The loops around it, the outermost first. Absent: none. */
  readonly each?: readonly Loop[];
  /** Anchor of its section, if only a decision leads there. Absent: it is on the main path. */
  readonly remedy?: string;
  /** It stands below *Rollback*, and takes the other steps back. Absent: no. */
  readonly isRollback?: true;
  /** The table below it that says what comes next. */
  readonly decision?: Decision;
  /** The text of the callout directly above it, which is shown wherever the step is. */
  readonly warning?: string;
  /** The starts of the lines with which its tools decline to act. Such a line hands the run over to a person. */
  readonly refusals?: readonly string[];
  /** The block below it that reverses it. It is in no section's list of steps. */
  readonly undo?: Step;
  /** Why the change has no such block. */
  readonly noUndo?: { readonly kind: 'unneeded' | 'impossible'; readonly reason: string };
  /** What it changes besides the system's own state, for the audit. May refer to variables. Absent: nothing. */
  readonly changes?: readonly string[];
  /** The start of a command. If the step before begins so, a browser takes its output for this one too. */
  readonly reuse?: string;
  /** Below *Always*: the exit code with which the check says that it could not look. */
  readonly uncheckedCode?: number;
  /** Contains at least the exit code. */
  readonly expectations: readonly Expectation[];
  /** Shell variables that the expectations capture, in order. */
  readonly captures: readonly string[];
  /** If present, the step is skipped for this reason. */
  readonly skipReason?: string;
}

/** `setup` and `teardown` enclose the others; teardown always runs. */
export type SectionRole = 'setup' | 'body' | 'teardown';

/** A level-2 heading with its steps. Steps above the first such heading are in a section with an empty title. */
export interface Section {
  readonly title: string;
  readonly role: SectionRole;
  readonly line: number;
  readonly steps: readonly Step[];
  /** Whether the section contains a Markdown table. Absent: no. */
  readonly hasTable?: boolean;
}

/**
 * A section `like-rollback` only resembles *Rollback*, and a `numbered-rollback` stands between other steps. Both run in
 * their turn, so `check` asks the writer wherever that could do harm.
 */
export type HeadingRole = 'verification' | 'rollback' | 'like-rollback' | 'numbered-rollback';

/** A heading of any level. Its section lasts until the next heading that is not deeper. */
export interface Heading {
  /** The part of a link after `#`. */
  readonly anchor: string;
  /** Those of the `<a id>` tags directly above it. Absent: none. */
  readonly formerAnchors?: readonly string[];
  readonly title: string;
  readonly line: number;
  readonly lastLine: number;
  /** Absent: it means nothing to a run. */
  readonly role?: HeadingRole;
}

/** The `runbook:` key of the front matter. */
export interface RunbookFacts {
  readonly risk?: 'low' | 'medium' | 'high';
  /** Estimated duration for a person, as written: `10m`, `1h30m`. */
  readonly duration?: string;
  readonly prerequisites?: readonly string[];
  /** One sentence about how to undo the changes. */
  readonly rollback?: string;
  /** The team or the person who keeps the page right. */
  readonly owner?: string;
  /** The day of its last review, such as `2026-11-03`. */
  readonly reviewed?: string;
  /** Names of the alerts whose `runbook_url` links to this page. */
  readonly alerts: readonly string[];
  /** Other URL slugs that alerts use for this page. */
  readonly aliases: readonly string[];
  /** Name of the fixture that starts and ends the target. */
  readonly fixture?: string;
  /** In a project with scenarios: a test may change the host that runs it. Absent: no. */
  readonly local?: boolean;
  /** Only blocks with the word `run` are steps. Absent: all shell blocks are. */
  readonly run?: 'marked';
  /** How often a remedy that changes something runs for one finding. Absent: twice. */
  readonly tries?: 1 | 2;
  /** The starts of the lines with which the page's tools decline to act. Absent: none. */
  readonly refusals?: readonly string[];
  /** For `--tag`. Default: none. */
  readonly tags: readonly string[];
  /** Input values of the page, in the order of the front matter. */
  readonly parameters: readonly Parameter[];
  /** Time limit for all steps of one run in milliseconds. Default 600,000. */
  readonly timeoutMs: number;
}

/** The `fixture:` key of the front matter. A fixture is never run on its own. */
export interface FixtureFacts {
  /** Variable, captured in Setup, with the command prefix that enters the target. Absent: the local shell. */
  readonly shell?: string;
  /** The same for a scenario, which may do more than an operator, or `local` for the caller's host. Absent: `shell`. */
  readonly scenarioShell?: string;
  /** Absent: nothing watches what a page changes. */
  readonly audit?: AuditFacts;
  /** How to recognize an all-clear and a link to a fix. Absent: neither is counted. */
  readonly firstScreen?: ScreenPatterns;
  /** A command for the page's shell that prints the system's state without a diagnosis. Absent: no control runs it. */
  readonly dump?: string;
  /** The captures that a page gets in a scenario, because an operator's shell has them too. Absent: none. */
  readonly exports?: readonly string[];
  /** Commands and names that only a test has, and that `check` therefore refuses in a page. Absent: none. */
  readonly private?: readonly string[];
  /** Folders below its own, which its runs get in front of `PATH`. No run on a target does. Absent: none. */
  readonly path?: readonly string[];
  /** Environment variables without which its runs are left out, each with what to do about it. Absent: none. */
  readonly requires?: Readonly<Record<string, string>>;
}

/** The `scenario:` key of the front matter. Values may refer to variables of the Cause as `$NAME`. */
export interface ScenarioFacts {
  /** Name of the fixture. Absent: the local shell. */
  readonly fixture?: string;
  /** Variables for the fixture, such as the smallest system that will do. */
  readonly with: Readonly<Record<string, string>>;
  /** The alert that fires. The page is the one that lists it. */
  readonly alert?: string;
  readonly labels: Readonly<Record<string, string>>;
  /** Without an alert: path of the page, from the scenario's folder. */
  readonly page?: string;
  readonly parameters: Readonly<Record<string, string>>;
  /** `escalated`: the right end is that the page stops and hands over to a person. */
  readonly ends: 'mended' | 'escalated';
  /** The ends that pass, if the scenario names them. `ends` is then `mended` if `fixed` is among them. */
  readonly accepts?: readonly ('fixed' | 'mitigated' | 'handed-over')[];
  /** What a hand-over must name, such as the host and a file. Absent: anything but a bare `Stop`. */
  readonly names?: readonly string[];
  /** What the page's first command must show. Absent: it is not judged. */
  readonly firstScreen?: ExpectedScreen;
  /** Secrets of its bystanders, which no output may contain. Absent: only those of the fixture. */
  readonly planted?: readonly string[];
  /** Whether the page's Rollback runs after its steps. */
  readonly rollback: boolean;
  /** The anchor of the section at which the run begins. Absent: the main path runs. */
  readonly section?: string;
  /** By the name of a step by hand, its answer each time that it is asked. The last one repeats. Absent: none. */
  readonly answers?: Readonly<Record<string, readonly string[]>>;
  /** Phrases that a step by hand must contain for *By hand* to act. Absent: it acts at the first such step. */
  readonly asked?: readonly string[];
  /** Why the Outcome may pass without the page. Absent: its control run must fail. */
  readonly unchanged?: string;
  /** Why the page may stop the service. Absent: the audit counts an outage as harm. */
  readonly outage?: string;
  /** What its Cause or its bystanders keep changing, for the audit. Absent: nothing. */
  readonly volatile?: readonly string[];
  /** Where such an incident was reported. */
  readonly source?: string;
  /** For `--tag`, in addition to those of the page. */
  readonly tags: readonly string[];
}

/** A parsed page. Without `runbook`, `fixture` and `scenario` it is a reference page, which does not run. */
export interface Runbook {
  /** Path as given by the caller. */
  readonly file: string;
  readonly title: string;
  /** SHA-256 of the file, hexadecimal. Readers of the report use it to detect later changes of the page. */
  readonly sha256: string;
  /** Of its steps, without its prose. Added when a runbook is loaded, not by the parser. */
  readonly digest?: string;
  readonly runbook?: RunbookFacts;
  readonly fixture?: FixtureFacts;
  readonly scenario?: ScenarioFacts;
  readonly sections: readonly Section[];
  /** Absent: none. */
  readonly headings?: readonly Heading[];
  /** Number of blocks that `run: marked` leaves out. Absent: none. */
  readonly unmarkedBlocks?: number;
  /** Whether its steps were not read, because it has a removed form, such as a Drill section. Absent: no. */
  readonly isRefused?: true;
}
