// Determines from a journal which steps are done, and the state to resume from.
import { hasMask } from '../mask/secrets.ts';
import { assignedNames } from '../model/step-variables.ts';
import type { JournalEntry, Resumed, Started, Witness } from './journal-entry.ts';
import { nameOf } from './step-place.ts';

export interface Progress {
  readonly started: Started;
  /** The last process that wrote to the journal. */
  readonly witness: Witness;
  /** Hash of the page that this process used. */
  readonly sha256: string;
  /** The same for the pages that it links to, by file. */
  readonly linked: Readonly<Record<string, string>>;
  /** Steps that need not run again: they passed, were skipped, or were left as they are. */
  readonly done: ReadonlySet<string>;
  /** Step that was started, but whose end is unknown because the guide died. */
  readonly inFlight?: string;
  /** Last value of each variable. */
  readonly variables: Readonly<Record<string, string>>;
  /** Variables whose values are not in the journal, because they are secrets or contain one. */
  readonly secrets: readonly string[];
  /** What the steps had set in their shell, and the journal cannot set again. */
  readonly lost: { readonly variables: readonly string[]; readonly functions: readonly string[] };
  /** The working directory that the steps had entered. */
  readonly directory?: string;
  /** By name, short hashes of the values that the steps took from the environment. */
  readonly environment: Readonly<Record<string, string>>;
  /** All steps are done. */
  readonly isComplete: boolean;
}

export function readProgress(entries: readonly JournalEntry[]): Progress {
  const [started] = entries;
  if (started?.kind !== 'started') throw new Error('a journal begins with `started`');
  const last = entries.findLast(
    (entry): entry is Started | Resumed => entry.kind === 'started' || entry.kind === 'resumed',
  );
  const { done, inFlight } = readSteps(entries);
  return {
    started,
    witness: last ?? started,
    sha256: last?.sha256 ?? started.sha256,
    linked: last?.linked ?? {},
    done,
    ...(inFlight !== undefined && { inFlight }),
    ...readShell(entries),
    isComplete: entries.some((entry) => entry.kind === 'ended' && entry.how === 'completed'),
  };
}

function readSteps(entries: readonly JournalEntry[]): {
  readonly done: ReadonlySet<string>;
  readonly inFlight?: string;
} {
  const done = new Set<string>();
  let inFlight: string | undefined;
  for (const entry of entries) {
    if (entry.kind === 'decided') {
      if (entry.choice === 'skip' || entry.choice === 'leave') done.add(nameOf(entry));
      if (entry.choice === 'run' || entry.choice === 'retry') inFlight = nameOf(entry);
    } else if (entry.kind === 'finished') {
      inFlight = undefined;
      if (entry.outcome === 'pass') done.add(nameOf(entry));
      else done.delete(nameOf(entry));
    }
  }
  return { done, ...(inFlight !== undefined && { inFlight }) };
}

function readShell(
  entries: readonly JournalEntry[],
): Pick<Progress, 'variables' | 'secrets' | 'lost' | 'directory' | 'environment'> {
  /** Undefined: a secret. Null: lost. */
  const values = new Map<string, string | undefined | null>();
  for (const entry of entries) {
    if (entry.kind === 'variable' && entry.scope === 'removed') values.delete(entry.name);
    else if (entry.kind === 'variable')
      values.set(entry.name, hasMask(entry.value ?? '') ? undefined : entry.value);
    if (entry.kind !== 'finished') continue;
    // Older journals say nothing about the shell.
    if (entry.class === undefined)
      for (const name of assignedNames(entry.code)) if (!values.has(name)) values.set(name, null);
    for (const [name, value] of Object.entries(entry.shell?.variables ?? {}))
      values.set(name, value);
  }
  const finished = entries.filter((entry) => entry.kind === 'finished');
  const named = (wanted: undefined | null): readonly string[] =>
    [...values].flatMap(([name, value]) => (value === wanted ? [name] : []));
  const functions = [...new Set(finished.flatMap(({ shell }) => shell?.functions ?? []))];
  const directory = finished.findLast(({ shell }) => shell?.directory)?.shell?.directory;
  return {
    variables: Object.fromEntries(
      [...values].flatMap(([name, value]) => (typeof value === 'string' ? [[name, value]] : [])),
    ),
    secrets: named(undefined),
    lost: { variables: named(null), functions },
    ...(directory !== undefined && { directory }),
    environment: Object.fromEntries(
      finished.flatMap(({ environment = {} }) => Object.entries(environment)),
    ),
  };
}

/** The step after the last one that is done; undefined if there is none. `order`: all steps in run order. */
export function firstOpenStep(order: readonly string[], { done }: Progress): string | undefined {
  return order[order.findLastIndex((step) => done.has(step)) + 1];
}

/** One phrase per changed step, to help the user decide whether to continue. */
export function describeChanges(
  before: Readonly<Record<string, string>>,
  now: Readonly<Record<string, string>>,
  done: ReadonlySet<string>,
): readonly string[] {
  const known = Object.keys(before).flatMap((step) => {
    const ran = done.has(step) ? ', after it was done' : '';
    const digest = now[step];
    if (digest === undefined) return [`step \`${step}\` was removed${ran}`];
    return digest === before[step] ? [] : [`step \`${step}\` has changed${ran}`];
  });
  const added = Object.keys(now).filter((step) => before[step] === undefined);
  return [...known, ...added.map((step) => `step \`${step}\` is new`)];
}
