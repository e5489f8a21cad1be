// Says what a step will act on, and which answers have led there, so that a reader can check both before a destructive one.
import type { Step } from '../../model/runbook.ts';
import type { Values } from '../../plan/walk/state.ts';
import { findParameter } from './needs.ts';
import type { Offer } from './offer.ts';
import type { Replay } from './replay.ts';
import { pickDecidingLines } from './share.ts';
import { findOutput, findOverruled, isDone, type LoggedVisit } from './visit.ts';

export interface Basis {
  /** These are the values of the command, without the settings that have their defaults. */
  readonly objects: Values;
  /** These are the steps that have captured one of them, and the last command. */
  readonly reasons: readonly Reason[];
}

interface Reason {
  readonly step: Step;
  /** These lines of its output have decided. They are absent if nothing was pasted. */
  readonly lines: string | undefined;
  /** The reader has gone on although the output was not as expected. */
  readonly hasFailed: boolean;
}

export function findBasis(
  { library, visits }: Replay,
  file: string,
  { needs, values }: Offer,
): Basis {
  const page = library.getPage(file);
  const objects = needs.flatMap(({ name, isForCheck }) => {
    const value = values[name];
    const isSetting = value === findParameter(page, name)?.default;
    return value === undefined || isForCheck || isSetting ? [] : [[name, value] as const];
  });
  const done = visits.filter(isDone);
  const sources = needs.map(({ name, list = name }) =>
    done.findLast(({ entry }) => entry.kind === 'result' && entry.captured?.[list] !== undefined),
  );
  const last = visits.findLast(({ entry, step }) => entry.kind === 'result' && !step.isByHand);
  const reasons = visits
    .filter((visit) => (sources.includes(visit) || visit === last) && !visit.step.isByHand)
    .map((visit) => {
      const { entry } = findOverruled(visits, visit) ?? visit;
      const hasFailed = entry.kind === 'result' && entry.outcome === 'fail';
      return { step: visit.step, lines: findLines(visits, visit), hasFailed };
    });
  return { objects: Object.fromEntries(objects), reasons };
}

function findLines(visits: readonly LoggedVisit[], visit: LoggedVisit): string | undefined {
  const { entry, step, before } = visit;
  const output = findOutput(visits, visit);
  if (entry.kind !== 'result' || output === undefined) return undefined;
  // No line has matched if the row is `anything else`, or if the step expects no text.
  return (
    pickDecidingLines(step, output, before.variables, entry.row) ??
    output.trimEnd().split('\n').at(-1)
  );
}
