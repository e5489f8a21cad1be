// `npm test`: the tests that every change must pass, including browser tests, with a one-line result. `npm run
// test:full` (`--full`) also runs the exhaustive tests. Arguments are file filters like in vitest: `npm test --
// runner/parse` runs only matching files, without browser tests.
import { mkdir, readFile, rm } from 'node:fs/promises';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { execa } from 'execa';
import { countBrowserTests, type PlaywrightReport } from './test/browser-tests.ts';
import { type Count, countLeftOut, type Marks, summary } from './test/count.ts';

interface VitestReport {
  numPassedTests: number;
  numFailedTests: number;
  testResults: {
    name: string;
    status: string;
    message: string;
    assertionResults: ({ fullName: string; status: string; failureMessages: string[] } & Marks)[];
  }[];
}

const results = '.cache/test';

const { values: chosen, positionals: filters } = parseArgs({
  allowPositionals: true,
  options: { full: { type: 'boolean', default: false } },
});
const run = execa({
  stdio: 'inherit',
  reject: false,
  env: { TEST_SCOPE: chosen.full ? 'full' : 'change' },
});

async function vitest(): Promise<Count> {
  const file = `${results}/vitest.json`;
  const { exitCode } = await run('vitest', [
    'run',
    '--reporter=default',
    '--reporter=json',
    `--outputFile.json=${file}`,
    ...(chosen.full ? [] : ['--tags-filter=!full']),
    ...filters,
  ]);
  const report = await readJson<VitestReport>(file);
  if (report === undefined) return broken('vitest wrote no report');
  const failures = report.testResults.flatMap((result) => {
    const name = path.relative(process.cwd(), result.name);
    const failed = result.assertionResults.filter((test) => test.status === 'failed');
    // A file that cannot be loaded has no test results.
    if (failed.length === 0 && result.status === 'failed') return [summary(name, result.message)];
    return failed.map((test) => summary(`${name} > ${test.fullName}`, test.failureMessages[0]));
  });
  // Errors outside of tests only show in the exit code.
  if (exitCode !== 0 && failures.length === 0) failures.push('vitest ended with an error');
  return {
    passed: report.numPassedTests,
    failed: Math.max(report.numFailedTests, failures.length),
    leftOut: countLeftOut(
      report.testResults.flatMap((result) => result.assertionResults),
      chosen.full,
    ),
    failures,
  };
}

async function browser(): Promise<Count> {
  const built = await run('astro', ['build', '--force']);
  if (built.exitCode !== 0) return broken('astro build failed');
  const file = `${results}/playwright.json`;
  const { exitCode } = await run({ env: { PLAYWRIGHT_JSON_OUTPUT_NAME: file } })('playwright', [
    'test',
    '--reporter=list,json',
  ]);
  const report = await readJson<PlaywrightReport>(file);
  if (report === undefined) return broken('playwright wrote no report');
  return countBrowserTests(report, exitCode);
}

function broken(why: string): Count {
  return { passed: 0, failed: 1, failures: [why] };
}

async function readJson<T>(file: string): Promise<T | undefined> {
  try {
    return JSON.parse(await readFile(file, 'utf8')) as T;
  } catch {
    return undefined;
  }
}

await rm(results, { recursive: true, force: true });
await mkdir(results, { recursive: true });
// The first machines of a system take longer to build than a fixture may. A system that cannot have any says so here.
await run('ops/bin/engram-ops', ['cluster', 'prepare']);
const counts = [await vitest()];
if (filters.length === 0) counts.push(await browser());
const passed = counts.reduce((sum, count) => sum + count.passed, 0);
const failed = counts.reduce((sum, count) => sum + count.failed, 0);
const leftOut = counts.reduce((sum, count) => sum + (count.leftOut ?? 0), 0);
const failures = counts.flatMap((count) => count.failures);
if (failures.length > 0) console.log(`\nFailed:\n${failures.join('\n')}`);
if (passed + failed + leftOut === 0 && !chosen.full)
  console.log(
    `\nNo test of these belongs to every change: npm run test:full -- ${filters.join(' ')}`,
  );
console.log(
  `\n${passed} passed, ${failed} failed, ${leftOut} left out for lack of machines or namespaces`,
);
process.exitCode = failed > 0 || passed === 0 ? 1 : 0;
