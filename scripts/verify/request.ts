// The command line of `npm run verify`: a few options of its own, and those of `runbook run`.
import { parseArgs } from 'node:util';
import type { PrepareOptions } from '../../runner/index.ts';

export const usage = `Usage: npm run verify [-- OPTION… PATH…]

Runs scenarios on real clusters: on Debian machines where this system can have them.
A scenario that has passed, and has not changed since, is not run again.
Runs on machines and on Kubernetes are added to the record in src/assets/record/, which the site shows.

  PATH          pages, scenarios or folders (default: content)
  --container   run in one privileged Docker or Podman container, which gives you machines without root
  --controls    run the scenarios with a page that does nothing, and with one that prints everything, and expect both
                to miss; takes the options of vacuity
  --kubernetes  run the scenarios on Kubernetes instead, and then Compose
  --save-facts  run afresh, and save what doctor collects in each incident, for the tests in test/replay/
  --strict      for CI: fail if this system cannot run a scenario, or if an Outcome passes only after --retry,
                and leave the record as it is
  --verbose     print every step, and list the steps and rows that no scenario reaches

Other options, such as --changed, --sample, --budget, --accept-ends, --fresh, --failed, --keep, --prove, --seed and --json, go to the runner: npm run -s runbook -- run --help

Examples:
  npm run verify -- --changed HEAD --budget 5m
  npm run verify -- content/operations/cluster-management/end-a-drain.md
  npm run verify -- --container --tag drill
`;

export interface Request {
  readonly paths: readonly string[];
  /** Those that select scenarios. */
  readonly options: PrepareOptions & { readonly report: string };
  /** For `runbook run`, with the paths. */
  readonly args: readonly string[];
  readonly isKubernetes: boolean;
  /** Then `args` are for `runbook vacuity`. */
  readonly isControls: boolean;
  readonly savesFacts: boolean;
  readonly isStrict: boolean;
  readonly isShard: boolean;
  readonly namesPaths: boolean;
  /** Whether it runs scenarios as they are, so that they belong in the record. */
  readonly isRecorded: boolean;
}

/** The options of `runbook run` that take a value, which must not be mistaken for a path. */
export const valueOptions = [
  ...['tag', 'skip-tag', 'step', 'shard', 'changed', 'sample', 'budget'],
  ...['param', 'alert', 'target', 'seed'],
  ...['allow', 'confirm', 'jobs', 'retry', 'prove', 'reporter', 'report', 'config'],
];

/** With one of these, a scenario does not run as the record has it. */
const altering = ['step', 'param', 'alert', 'target', 'config', 'seed'];

export function parseRequest(given: readonly string[]): Request {
  const isKubernetes = given.includes('--kubernetes');
  const isControls = given.includes('--controls');
  const savesFacts = given.includes('--save-facts');
  const report = isKubernetes ? '.runbook/report.kubernetes.json' : '.runbook/report.json';
  const args = [
    ...(isControls ? ['--only=controls', '--reuse'] : ['--report', report]),
    ...given.filter(
      (word) =>
        !['--kubernetes', '--controls', '--save-facts', '--strict', '--verbose'].includes(word),
    ),
    // A verdict that is reused brings no facts.
    ...(savesFacts ? ['--fresh'] : []),
  ];
  // Not strict: the runner reports mistakes in its options.
  const { values, positionals } = parseArgs({
    args,
    strict: false,
    options: Object.fromEntries(
      valueOptions.map((name) => [name, { type: 'string', multiple: true } as const]),
    ),
  });
  const read = (name: string): string[] => [values[name] ?? []].flat().map(String);
  const options = {
    report: `${read('report').at(-1)}`,
    failed: 'failed' in values,
    ...('tag' in values && { tag: read('tag') }),
    ...('skip-tag' in values && { skipTag: read('skip-tag') }),
  };
  const choosesOutput =
    isControls ||
    given.includes('--verbose') ||
    'json' in values ||
    read('reporter').some((name) => !name.includes(':'));
  const namesPaths = positionals.length > 0;
  return {
    paths: namesPaths ? positionals : ['content'],
    options,
    args: [
      ...(namesPaths ? [] : ['content']),
      ...(choosesOutput ? [] : ['--reporter', 'brief']),
      ...args,
    ],
    isKubernetes,
    isControls,
    savesFacts,
    isStrict: given.includes('--strict'),
    isShard: 'shard' in values,
    namesPaths,
    isRecorded: !given.includes('--strict') && !altering.some((name) => name in values),
  };
}
