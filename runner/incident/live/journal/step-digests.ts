// Short hashes of each step's commands and expectations, to detect which steps of a page have changed.
import { createHash } from 'node:crypto';
import type { Step } from '../../../model/runbook.ts';

export function stepDigests(steps: readonly Step[]): Readonly<Record<string, string>> {
  return Object.fromEntries(steps.map((step) => [step.id, digest(step)]));
}

/** Returns one phrase for each step that has been edited, so that the user can decide whether to go on. */
export function describeEdits(
  before: Readonly<Record<string, string>>,
  now: Readonly<Record<string, string>>,
  done: ReadonlySet<string>,
): readonly string[] {
  const known = Object.keys(before).flatMap((step) => {
    const ran = done.has(step) ? ', after it was done' : '';
    if (now[step] === undefined) return [`step \`${step}\` was removed${ran}`];
    return now[step] === before[step] ? [] : [`step \`${step}\` has changed${ran}`];
  });
  const added = Object.keys(now).filter((step) => before[step] === undefined);
  return [...known, ...added.map((step) => `step \`${step}\` is new`)];
}

function digest({
  code,
  language,
  client,
  risk,
  expectations,
  decision,
  each,
  isByHand,
  undo,
}: Step): string {
  // The position on the page does not matter.
  const sources = expectations.map((expectation) =>
    'source' in expectation ? [expectation.kind, expectation.source] : expectation.code,
  );
  // A step without any of these keeps the digest that older journals have.
  const flow = [
    decision?.rows.map(({ cells }) => cells),
    each,
    isByHand,
    undo?.code,
    client,
    undo?.client,
  ].filter(Boolean);
  // Stored journals call an unclassed step read-only.
  const spelled = risk === 'unclassed' ? 'read-only' : risk;
  const text = JSON.stringify([code, language, spelled, sources, ...flow]);
  return createHash('sha256').update(text).digest('hex').slice(0, 16);
}
