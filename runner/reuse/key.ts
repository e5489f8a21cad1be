// The key under which the verdict of a run is kept: a hash of everything that the run depends on. Prose, headings and
// positions on the page are not part of it.
import { createHash } from 'node:crypto';
import type { Plan } from '../model/plan.ts';

/** What all runs of one call depend on, besides their plans. */
export interface Surroundings {
  /** The runner, Node, the system, the config's `path` and `env`, and the hashes of the declared files. */
  readonly fixed: unknown;
  /** The declared environment variables; undefined for one that is not set. */
  readonly variables: readonly (readonly [name: string, value: string | undefined])[];
}

/** Fields of steps, expectations and parameters that only say where they are, or what a reader sees. */
const forReaders = new Set([
  'span',
  'line',
  'codeLine',
  'title',
  'description',
  'example',
  'cells',
  'sha256',
]);

/**
 * Undefined if the verdict must not be reused: a live system changes by itself, and a key that is made from a secret
 * would let whoever reads the store test guesses of it.
 */
export function verdictKey(plan: Plan, { fixed, variables }: Surroundings): string | undefined {
  if (plan.target !== undefined || plan.isLive === true) return undefined;
  const parameters = Object.entries(plan.parameters).toSorted(([a], [b]) => (a < b ? -1 : 1));
  const hasSecret = [...parameters, ...variables].some(
    ([name, value]) => value !== undefined && plan.secrets.includes(name),
  );
  if (hasSecret) return undefined;
  // The rest, so that a field that plans get later is part of the key unless somebody decides otherwise.
  const { runbook, fixture, ...rest } = plan;
  const run = { ...rest, parameters, declared: runbook.runbook?.parameters, of: fixture?.fixture };
  const text = JSON.stringify(run, (name, value) => (forReaders.has(name) ? undefined : value));
  return createHash('sha256')
    .update(JSON.stringify([runbook.file, text, fixed, variables]))
    .digest('hex');
}
