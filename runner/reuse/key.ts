// The key under which the verdict of a run is kept: a hash of everything that the run depends on. Prose, headings and
// positions on the page are not part of it.

import { createHash } from 'node:crypto';
import { holdsSecret } from '../mask/secrets.ts';
import { listTags, type Plan, type PlannedPhase, type PlannedScenario } from '../model/plan.ts';
import type { RunbookReport } from '../model/report.ts';
import { stepKey } from '../model/route.ts';
import { tagsVariable } from '../model/scenario.ts';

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
  // They hold anchors. What they mean is in the ways and courses.
  'link',
  'remedy',
]);

/** Fields that hold an anchor, of which only matters where it is the same. */
const anchors = new Set(['scope', 'course']);

/**
 * Covers what is known before the run; `routeKey` covers the rest.
 *
 * Undefined if the verdict must not be reused: a live system changes by itself, and a key that is made from a secret
 * would let whoever reads the store test guesses of it.
 */
export function verdictKey(plan: Plan, { fixed, variables }: Surroundings): string | undefined {
  if (plan.target !== undefined || plan.isLive === true) return undefined;
  const parameters = Object.entries(plan.parameters).toSorted(([a], [b]) => (a < b ? -1 : 1));
  const hasSecret = [...parameters, ...variables].some(
    ([name, value]) =>
      value !== undefined && (plan.secrets.includes(name) || holdsSecret(name, value)),
  );
  if (hasSecret) return undefined;
  // The rest, so that a field that plans get later is part of the key unless somebody decides otherwise.
  const { runbook, fixture, route: _, scenario, phases, ...rest } = plan;
  const readsTags = phases.some(({ steps }) =>
    steps.some(({ code }) => code.includes(tagsVariable)),
  );
  const run = {
    ...rest,
    phases: phases.filter((phase) => !isOfLinkedPage(phase, plan)),
    parameters,
    scenario: scenario && withoutProse(scenario),
    declared: runbook.runbook?.parameters,
    of: fixture?.fixture,
    tags: readsTags ? listTags(plan) : undefined,
  };
  return hash(JSON.stringify([runbook.file, forRuns(run), fixed, variables]));
}

/**
 * Of where the plan leads by the rows that the report has followed: their ways, the courses, and the Setup and Teardown
 * of other pages. Undefined if it has followed none.
 */
export function routeKey(plan: Plan, { steps }: RunbookReport): string | undefined {
  const { route, phases } = plan;
  const ways = steps.flatMap((step) =>
    step.row === undefined ? [] : [route?.ways[stepKey(step.file, step)]?.[step.row.index]],
  );
  if (ways.length === 0) return undefined;
  const keys = new Set(ways.flatMap((way) => (way && 'course' in way ? (way.course ?? []) : [])));
  const courses = [...keys].map((key) => route?.courses[key]);
  const files = new Set(courses.flatMap((course) => course?.file ?? []));
  const setups = [...files].map((file) => route?.pages[file]?.setup);
  const teardowns = phases.filter((phase) => isOfLinkedPage(phase, plan) && files.has(phase.file));
  return hash(forRuns([ways, courses, setups, teardowns]));
}

function isOfLinkedPage({ kind, file }: PlannedPhase, { runbook }: Plan): boolean {
  return kind === 'teardown' && file !== runbook.file;
}

/** Values as pairs, because a label may be called `title` or `line`. */
function withoutProse({ facts: { source: _, tags: __, ...facts }, ...scenario }: PlannedScenario) {
  const pairs = Object.entries(facts).map(([key, value]) => [
    key,
    typeof value === 'object' ? Object.entries(value) : value,
  ]);
  return { ...scenario, facts: pairs };
}

function forRuns(part: unknown): string {
  const numbers = new Map<string, number>();
  return JSON.stringify(part, (name, value: unknown) => {
    if (forReaders.has(name)) return undefined;
    if (!anchors.has(name) || typeof value !== 'string') return value;
    if (!numbers.has(value)) numbers.set(value, numbers.size);
    return numbers.get(value);
  });
}

function hash(text: string): string {
  return createHash('sha256').update(text).digest('hex');
}
