// `npm test`, `npm run check` and `npm run test:full`: checks, then tests, then browser tests, with a one-line result.
import { parseArgs } from 'node:util';
import { batchesOf } from './test/batches.ts';
import { checks, runChecks } from './test/checks.ts';
import type { Count } from './test/count.ts';
import { groups } from './test/groups.ts';
import { groupOf, isTestFile } from './test/keys.ts';
import { type Passed, readKeys, readPassed, writePassed } from './test/passed.ts';
import { measureTests, runBrowser, runVitest } from './test/suites.ts';

const usage = `Usage: npm test [-- OPTION… | FILTER…]

Runs the checks and tests whose inputs have changed since they passed here.

  --fresh     run all of them
  --no-tests  run only the checks: format, types, boundaries, dead code, pages
  --full      run all of them, the exhaustive tests, coverage and mutation testing: npm run test:full
  --resume    with --full: continue the last full run, if nothing but test files has changed since
  FILTER      run the test files whose path contains it, changed or not; no checks, no browser

Example: npm test -- runner/parse
`;

function readArguments() {
  const flag = { type: 'boolean', default: false } as const;
  try {
    const options = { full: flag, resume: flag, fresh: flag, 'no-tests': flag, help: flag };
    const parsed = parseArgs({ allowPositionals: true, options });
    const { resume, full, fresh } = parsed.values;
    if (resume && (!full || fresh || parsed.positionals.length > 0))
      throw new Error('--resume continues a whole full run: npm run test:full -- --resume');
    if (!parsed.values.help) return parsed;
    process.stdout.write(usage);
    return process.exit(0);
  } catch (error) {
    process.stderr.write(`error: ${(error as Error).message}\n\n${usage}`);
    return process.exit(2);
  }
}

const { values: chosen, positionals: filters } = readArguments();

interface Outcome {
  readonly counts: readonly Count[];
  /** What was not run again. */
  readonly unchanged: Passed;
}

async function runWhatChanged(): Promise<Outcome> {
  const keys = await readKeys(chosen.full);
  if (keys === undefined) console.log('This is not a git checkout, so everything runs.');
  const ids = [...(keys?.keys() ?? [])].filter((id) => !(chosen['no-tests'] && isTestFile(id)));
  if (chosen.full && !chosen.resume) writePassed({}, true);
  const known = chosen.fresh ? {} : readPassed(chosen.full);
  const unchanged = Object.fromEntries(
    Object.entries(known).filter(([id, { key }]) => ids.includes(id) && keys?.get(id) === key),
  );
  const due = ids.filter((id) => unchanged[id] === undefined);
  if (chosen.resume) console.log(`${due.length} of ${ids.length} test files and checks are left.`);
  const counts: Count[] = [];
  const stage = async (some: readonly string[], run: () => Promise<Count>): Promise<void> => {
    if (keys !== undefined && some.length === 0) return;
    const count = await run();
    counts.push(count);
    if (keys !== undefined) await remember(some, count, keys);
  };
  const dueChecks = checks.filter(({ name }) => unchanged[name] === undefined);
  await stage(
    dueChecks.map(({ name }) => name),
    () => runChecks(dueChecks),
  );
  if (chosen['no-tests']) return { counts, unchanged };
  const files = due.filter((id) => id.endsWith('.test.ts'));
  for (const batch of chosen.full && files.length > 0 ? batchesOf(files) : [files])
    await stage(batch, () => runVitest(batch, chosen.full));
  const inBrowser = due.filter((id) => id.endsWith('.e2e.ts'));
  const isEvery = !Object.keys(unchanged).some((id) => id.endsWith('.e2e.ts'));
  await stage(inBrowser, () => runBrowser(isEvery ? [] : inBrowser, chosen.full));
  if (chosen.full) counts.push(await measureTests());
  return { counts, unchanged };
}

/** A pass counts only if its inputs stayed the same while it ran. */
async function remember(
  tried: readonly string[],
  { passedFiles }: Count,
  before: ReadonlyMap<string, string>,
): Promise<void> {
  const now = await readKeys(chosen.full);
  const passed = readPassed(chosen.full);
  for (const id of tried) {
    // Playwright does not list a file whose tests all belong to the full run.
    const isEmpty = id.endsWith('.e2e.ts') && passedFiles !== undefined;
    const [key, tests] = [before.get(id), passedFiles?.get(id) ?? (isEmpty ? 0 : undefined)];
    if (key !== undefined && tests !== undefined && key === now?.get(id))
      passed[id] = { key, tests };
    else delete passed[id];
  }
  writePassed(passed, chosen.full);
}

function describeUnchanged(unchanged: Passed): string {
  const byGroup = Map.groupBy(
    Object.entries(unchanged),
    ([id]) => (isTestFile(id) ? groupOf(id, groups)?.name : undefined) ?? 'checks',
  );
  const parts = [...byGroup].map(
    ([name, all]) => `${name} ${all.reduce((sum, [, { tests }]) => sum + tests, 0)}`,
  );
  const command = chosen.full ? 'npm run test:full' : 'npm test -- --fresh';
  return `Not run, because their inputs have not changed since they passed here: ${parts.join(', ')}.\n\`${command}\` runs them.`;
}

const { counts, unchanged }: Outcome =
  filters.length > 0
    ? { counts: [await runVitest(filters, chosen.full)], unchanged: {} }
    : await runWhatChanged();
const passed = counts.reduce((sum, count) => sum + count.passed, 0);
const failed = counts.reduce((sum, count) => sum + count.failed, 0);
const leftOut = counts.reduce((sum, count) => sum + (count.leftOut ?? 0), 0);
const failures = counts.flatMap((count) => count.failures);
const hasUnchanged = Object.keys(unchanged).length > 0;
if (failures.length > 0) console.log(`\nFailed:\n${failures.join('\n')}`);
if (hasUnchanged) console.log(`\n${describeUnchanged(unchanged)}`);
if (passed + failed + leftOut === 0 && filters.length > 0 && !chosen.full)
  console.log(
    `\nNo test of these belongs to every change: npm run test:full -- ${filters.join(' ')}`,
  );
console.log(
  `\n${passed} passed, ${failed} failed, ${leftOut} left out for lack of machines or namespaces`,
);
process.exitCode = failed > 0 || (passed === 0 && !hasUnchanged) ? 1 : 0;
