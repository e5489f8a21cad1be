// Short hashes of each step's commands and expectations, to detect which steps of a page have changed.
import { createHash } from 'node:crypto';
import type { Step } from '../model/runbook.ts';

export function stepDigests(steps: readonly Step[]): Readonly<Record<string, string>> {
  return Object.fromEntries(steps.map((step) => [step.id, digest(step)]));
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
