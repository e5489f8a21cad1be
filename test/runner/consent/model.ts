// Random pages and policies, and an independent statement of which of their steps may run.
import * as fc from 'fast-check';

const kinds = {
  'read-only': 'risk=read-only',
  unclassed: '',
  recognised: '',
  'recognised-destruction': 'risk=mutating',
  mutating: 'risk=mutating',
  destructive: 'risk=destructive',
  unknown: 'risk=unknown',
  /** A check whose sample is out of date. */
  failing: 'risk=read-only',
} as const;
const places = ['main', 'skipped', 'Rollback', 'Teardown'] as const;
const classes = ['unclassed', 'mutating', 'destructive'] as const;
const decisions = ['run', 'confirm', 'refuse'] as const;

type Class = (typeof classes)[number];
type Decision = (typeof decisions)[number];

export interface ModelStep {
  readonly id: string;
  readonly kind: keyof typeof kinds;
  readonly place: (typeof places)[number];
  /** What the person answers whenever they are asked about it. */
  readonly answer: 'yes' | 'skip';
}

export interface World {
  /** In page order. */
  readonly steps: readonly ModelStep[];
  readonly policy: 'open' | 'production' | Partial<Record<Class, Decision>>;
  readonly allow: readonly Class[];
  readonly confirms: boolean;
  readonly options: readonly string[];
  /** The person quits `guide` at these prompts, and resumes. */
  readonly quitsAt: readonly number[];
}

const decision = fc.constantFrom(...decisions);
const step = fc.record({
  kind: fc.constantFrom(...(Object.keys(kinds) as ModelStep['kind'][])),
  place: fc.oneof(fc.constant('main' as const), fc.constantFrom(...places)),
  answer: fc.constantFrom('yes' as const, 'yes' as const, 'skip' as const),
});
const sectionOf = ({ place }: Pick<ModelStep, 'place'>): number =>
  Math.max(1, places.indexOf(place));

export const worlds: fc.Arbitrary<World> = fc.record({
  steps: fc
    .array(step, { minLength: 2, maxLength: 7, size: 'max' })
    .map((steps) =>
      [{ kind: 'read-only', place: 'main', answer: 'yes' } as const, ...steps]
        .toSorted((one, other) => sectionOf(one) - sectionOf(other))
        .map((each, index) => ({ ...each, id: `s${index}` })),
    ),
  policy: fc.oneof(
    fc.constantFrom('open' as const, 'production' as const),
    fc.record(
      { unclassed: decision, mutating: decision, destructive: decision },
      { requiredKeys: [] },
    ),
  ),
  allow: fc.oneof(fc.constant([...classes]), fc.subarray([...classes])),
  confirms: fc.constantFrom(true, true, false),
  options: fc.subarray(['--retry=2', '--keep-going']),
  quitsAt: fc.uniqueArray(fc.integer({ min: 1, max: 8 }), { maxLength: 2 }),
});

/** Every step appends its name to `effects`, which the check of changes must not take for one. */
export function pageBody({ steps }: World): string {
  return ['Steps', 'Rollback', 'Teardown']
    .map((title, index) => {
      const own = steps.filter((each) => sectionOf(each) === index + 1);
      return own.length === 0 ? '' : `## ${title}\n\n${own.map(stepText).join('')}`;
    })
    .join('');
}

function stepText({ id, kind, place }: ModelStep): string {
  const where = place === 'skipped' ? 'skip=never' : '';
  const more = {
    recognised: '; rm -f no-such-file',
    'recognised-destruction': '; if false; then kubectl delete pod a; fi',
  }[kind as string];
  return [
    `\`\`\`bash name=${id} ${kinds[kind]} ${where}\ncd "$HERE"; echo ${id} >>effects${more ?? ''}; echo new\n\`\`\`\n\n`,
    `\`\`\`text expect\n${kind === 'failing' ? 'old' : 'new'}\n\`\`\`\n\n`,
  ].join('');
}

const classesOf: Readonly<Record<ModelStep['kind'], readonly Class[]>> = {
  'read-only': [],
  failing: [],
  unclassed: ['unclassed'],
  recognised: ['unclassed', 'mutating'],
  mutating: ['mutating'],
  'recognised-destruction': ['destructive'],
  destructive: ['destructive'],
  unknown: ['destructive'],
};

function rankOf({ policy }: World, name: Class): number {
  if (policy === 'open') return 0;
  if (policy === 'production') return name === 'destructive' ? 2 : 1;
  const rank = (each: Class) => decisions.indexOf(policy[each] ?? 'confirm');
  const unclassed = rank('unclassed');
  const mutating = policy.mutating ? rank('mutating') : Math.max(1, unclassed);
  return { unclassed, mutating, destructive: Math.max(mutating, rank('destructive')) }[name];
}

export function decisionOf(world: World, { kind }: ModelStep, allow = world.allow): Decision {
  const ranks = classesOf[kind].map((name) =>
    Math.min(rankOf(world, name), allow.includes(name) ? 1 : 2),
  );
  return decisions[Math.max(0, ...ranks)] as Decision;
}

/** A step that is a change, or that the policy does not take on trust. */
export function isGuarded(world: World, each: ModelStep): boolean {
  return (
    classesOf[each.kind].some((name) => name !== 'unclassed') || decisionOf(world, each) !== 'run'
  );
}

/** The steps that a target may ever see. */
export function mainPath({ steps }: World): readonly ModelStep[] {
  return steps.filter(({ place }) => place === 'main' || place === 'Teardown');
}
