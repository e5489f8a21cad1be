// Decides when pasted output must not lead on by itself, although nothing in it has failed. The reader is asked instead.
import type { Step } from '../model/runbook.ts';
import type { Values } from '../walk/state.ts';
import { listPlaceholders } from './captures.ts';
import type { Replay } from './replay.ts';

export type Doubt =
  /** Any text would have given this result, so it may not be the output of this command at all. */
  | { readonly kind: 'unrecognized' }
  /** Later commands would act on another node, say, than the one that the reader has in mind. */
  | {
      readonly kind: 'other-subject';
      readonly name: string;
      readonly found: string;
      readonly expected: string;
    };

interface Judged {
  readonly file: string;
  readonly step: Step;
  readonly row: number | undefined;
  readonly captured: Values;
  /** These are the values from before the step. */
  readonly variables: Values;
}

/** Returns the reason to ask the reader about output that has passed, if there is one. */
export function findDoubt(
  { library, incident }: Replay,
  { file, step, row, captured, variables }: Judged,
): Doubt | undefined {
  if (acceptsAnything(step, row)) return { kind: 'unrecognized' };
  // A parameter that takes a label says what the incident is about.
  const subjects = (library.getPage(file).runbook?.parameters ?? []).filter(({ label }) => label);
  for (const { name, default: usual } of subjects) {
    const found = captured[name];
    const expected = variables[name];
    if (found === undefined || expected === undefined || expected === usual) continue;
    if (found !== expected && found !== incident.values[name])
      return { kind: 'other-subject', name, found, expected };
  }
  return undefined;
}

/** Returns whether the step would have ended in this way for almost any output. */
function acceptsAnything({ decision, expectations }: Step, row: number | undefined): boolean {
  if (decision !== undefined) return decision.rows[row ?? -1]?.when.kind === 'anything';
  const ofOutput = expectations.filter((each) => 'stream' in each);
  return ofOutput.length > 0 && ofOutput.every(({ kind }) => kind === 'absent');
}

/** Returns the variables that the step expects in its output, but whose values are nowhere in it. */
export function listUnmentioned(step: Step, output: string, values: Values): Values {
  const names = listPlaceholders(step).flatMap(({ equals }) =>
    equals === undefined || equals.kind === 'literal' ? [] : equals.name,
  );
  // An address such as `db-a:7432/health` is one word, but the full stop after it is not part of it.
  const words = output.split(/[^\w.:/@-]+/).map((word) => word.replace(/[.:]+$/, ''));
  const isMissing = (value: string) => /^[\w.-]+$/.test(value) && !words.includes(value);
  return Object.fromEntries(
    Object.entries(values).filter(([name, value]) => names.includes(name) && isMissing(value)),
  );
}
