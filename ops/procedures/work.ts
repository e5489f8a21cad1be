// The frame of every planned procedure: it shows the plan, marks the nodes, reports progress and records the hosts.
import { hostname } from 'node:os';
import { recordHosts } from '../../host/index.ts';
import { describeReason, Failure, Refusal } from '../cli/failure.ts';
import { print, printJson } from '../cli/output.ts';
import { quoteWord } from '../cli/shell-quote.ts';
import type { Connection, ConnectOptions } from '../client/connection.ts';
import { describeMark, type Mark } from '../client/maintenance/mark.ts';
import { listNodes } from '../client/maintenance/nodes.ts';
import {
  type DuringOption,
  type MarkReading,
  readMarks,
  refuseMarked,
  writeMark,
} from '../client/maintenance/store.ts';
import { reachRecorders } from '../client/recorder.ts';

export type WorkOptions = ConnectOptions & DuringOption & { readonly dryRun?: boolean };

export type Work = {
  /** The reason in the maintenance mark. A second call with the same reason continues the work. */
  readonly why: string;
  /** The nodes to mark. */
  readonly nodes: readonly string[];
  /** Nodes that the work changes without marking them. Nobody else may be working on them. */
  readonly others?: readonly string[];
  /** Matches the reasons of the operator's own earlier work, which this work takes over or runs under. */
  readonly replaces?: RegExp;
  /** For work that leaves the cluster in a state that nobody else must try to repair. */
  readonly keepsMarkOnFailure?: boolean;
};

/** Long enough for the largest move of data. The mark is removed as soon as the work ends. */
const markMs = 12 * 3_600_000;

export function nameOperator(): string {
  const { SUDO_USER, USER, LOGNAME } = process.env;
  return `${SUDO_USER || USER || LOGNAME || `uid-${process.getuid?.()}`}@${hostname()}`;
}

/** Prints one line of progress. With `--json`, standard output is kept for the result. */
export function tell({ json }: ConnectOptions, line: string): void {
  if (!json) print(line);
}

/** One part of a procedure. The plan prints `what`, and the run prints it when it begins that part. */
export type Task = { readonly what: string; readonly run: () => Promise<unknown> };

export async function runTasks(tasks: readonly Task[], options: ConnectOptions): Promise<void> {
  for (const [at, { what, run }] of tasks.entries()) {
    tell(options, `[${at + 1}/${tasks.length}] ${what}`);
    await run();
  }
}

export function printPlan(
  options: ConnectOptions,
  title: string,
  steps: readonly string[],
  notes: readonly string[] = [],
): void {
  if (options.json) printJson({ plan: title, steps, notes });
  else
    print(
      [
        `Plan: ${title}`,
        ...steps.map((step, at) => `  ${at + 1}. ${step}`),
        ...notes,
        'Nothing has changed yet',
      ].join('\n'),
    );
}

/** Refuses if somebody else is working on the nodes. Returns whether this work has been begun before. */
export async function requireUnmarked(
  connection: Connection,
  work: Work,
  options: DuringOption,
): Promise<boolean> {
  const readings = await readMarks(connection, listTouched(work));
  refuseForeign(readings, work, options);
  return readings.some(({ state }) => state === 'active');
}

function listTouched({ nodes, others = [] }: Work): readonly string[] {
  return [...new Set([...nodes, ...others])].toSorted();
}

function refuseForeign(readings: readonly MarkReading[], work: Work, options: DuringOption): void {
  const active = readings.filter(({ state }) => state === 'active' || state === 'damaged');
  const foreign = active.filter(({ mark }) => !(mark && isOwnMark(mark, work, options)));
  const colleague = foreign.find(({ mark }) => mark?.why === work.why);
  if (colleague?.mark)
    throw new Refusal(
      `refused: under maintenance: ${describeMark(colleague.node, colleague.mark)}`,
      {
        hint: `a colleague has begun the same work; if they have stopped, add --during '${work.why}' to continue it`,
      },
    );
  refuseMarked(foreign, undefined);
}

function isOwnMark({ who, why }: Mark, work: Work, { during }: DuringOption): boolean {
  if (why === during) return true;
  return who === nameOperator() && (why === work.why || work.replaces?.test(why) === true);
}

/**
 * Does the work under a maintenance mark, and then records the hosts. `act` gets the reason of the mark. A mark that the
 * operator has set is theirs to end, even if it has the reason that this work would give.
 */
export async function doWork<Result>(
  connection: Connection,
  work: Work,
  options: WorkOptions,
  act: (during: string) => Promise<Result>,
): Promise<Result> {
  // Time has passed since the plan, so a colleague may have begun.
  const readings = await readMarks(connection, listTouched(work));
  refuseForeign(readings, work, options);
  const callers = readings.find(isCallersMark)?.mark;
  const during = options.during ?? callers?.why ?? work.why;
  const setsMarks = during === work.why;
  if (setsMarks) await setMarks(connection, work, readings);
  const result = await act(during).catch(async (error: unknown) => {
    // Without the mark, `doctor` shows why the work has failed, instead of only saying that it is under way.
    if (setsMarks && !work.keepsMarkOnFailure && error instanceof Failure)
      await clearMarks(connection, work).catch(describeReason);
    throw error;
  });
  if (setsMarks) await clearMarks(connection, work);
  if (callers && options.during === undefined)
    process.stderr.write(
      `note: this command did not set the maintenance mark, so it stays until \`engram-ops maintenance end --all --why ${quoteWord(callers.why)}\`\n`,
    );
  await recordCluster(connection);
  return result;
}

function isCallersMark({ state, mark }: MarkReading): boolean {
  return state === 'active' && mark?.automatic !== true;
}

async function setMarks(
  connection: Connection,
  { why, nodes }: Work,
  readings: readonly MarkReading[],
): Promise<void> {
  const free = readings.filter(
    (reading) =>
      nodes.includes(reading.node) && reading.state !== 'unknown' && !isCallersMark(reading),
  );
  const until = new Date(Date.now() + markMs).toISOString().replace(/\.\d+Z$/, 'Z');
  const marked = free.map(({ node }) => node);
  const mark: Mark = { who: nameOperator(), why, until, nodes: marked, automatic: true };
  // One after the other, so that of two colleagues who begin at once, one loses at the first node.
  for (const reading of free) await writeMark(connection, reading, mark);
}

async function clearMarks(connection: Connection, { why, nodes }: Work): Promise<void> {
  for (const reading of await readMarks(connection, nodes))
    if (reading.mark?.automatic && reading.mark.why === why)
      await writeMark(connection, reading, null);
}

/** Saves a new baseline. Otherwise, `changes list` would offer to revert the work in the next incident. */
export async function recordCluster(connection: Connection): Promise<void> {
  if (connection.statefulSet) return;
  const { failure } = await recordHosts(
    reachRecorders(await listNodes(connection), connection.environment),
  );
  if (failure) process.stderr.write(`note: not recorded: ${failure.message}\n`);
}
