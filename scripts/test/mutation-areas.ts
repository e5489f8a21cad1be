// The code in which a missed mistake costs most. Stryker changes it in small ways, and its unit tests must notice.

interface MutationArea {
  /** Patterns of the files that are changed. */
  readonly sources: readonly string[];
  /** Patterns of their unit tests. */
  readonly tests: readonly string[];
  /** The run fails if the tests notice fewer of the changes. */
  readonly minimumPercent: number;
}

/** The files of ops/procedures/ without I/O. */
export const procedureRules = [
  'ops/procedures/{cluster,deployment,frame,lock,rules}.ts',
  'ops/procedures/{backup,nodes,secret,upgrade}/*.ts',
  'ops/procedures/restart/{logs,order,permission,rules,start}.ts',
];

export const mutationAreas: Readonly<Record<string, MutationArea>> = {
  policy: {
    sources: ['runner/model/policy.ts', 'runner/run/consent.ts', 'runner/model/step-class.ts'],
    tests: ['test/runner/cli/policy-rules.test.ts'],
    minimumPercent: 95,
  },
  walk: {
    sources: ['runner/plan/walk/*.ts', 'runner/plan/route.ts'],
    tests: ['test/runner/plan/walk/*.test.ts'],
    minimumPercent: 85,
  },
  masking: {
    sources: ['runner/mask/**/*.ts'],
    tests: ['test/runner/mask/*.test.ts'],
    minimumPercent: 85,
  },
  judging: {
    // `jq/` only starts jq, in a thread that Stryker cannot reach.
    sources: ['runner/judge/*.ts', 'runner/judge/matchers/*.ts'],
    tests: ['test/runner/judge/*.test.ts'],
    minimumPercent: 85,
  },
  reverts: {
    // They decide which change on a host is offered to be taken back as root.
    sources: ['host/compare/{guards,rank,weights}.ts'],
    tests: ['test/host/{guards,guarded-names,scores}.test.ts'],
    minimumPercent: 80,
  },
  procedures: {
    // The frame, its lock and the plans. What reaches hosts and nodes is tested on clusters.
    sources: procedureRules,
    tests: ['test/ops/procedures/**/*.test.ts', 'test/ops/secret/rounds.test.ts'],
    minimumPercent: 80,
  },
};

/** The one that `MUTATION_AREA` names. */
export function chosenArea(): MutationArea & { readonly name: string } {
  const name = process.env['MUTATION_AREA'] ?? '';
  const area = mutationAreas[name];
  if (area !== undefined) return { name, ...area };
  throw new Error(`Set MUTATION_AREA to one of: ${Object.keys(mutationAreas).join(', ')}.`);
}
