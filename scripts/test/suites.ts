// Starts vitest, Playwright and the tools that measure the tests. Their output goes into a log.
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, relative } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { execa } from 'execa';
import { chromiumPath } from '../processes/chromium-path.ts';
import type { BrowserMessage } from './browser-reporter.ts';
import { countBrowserFile, countBrowserTests, type PlaywrightReport } from './browser-tests.ts';
import { addCounts, type Count, countFailure, type OnResult } from './count.ts';
import { buildSite, siteUrl } from './site-build.ts';
import type { SuiteRun } from './suite-run.ts';
import { countResult, countVitest, type VitestMessage } from './vitest.ts';

/** The tests read these variables in `test/support/`. */
function describeRun({ size, seed }: Pick<SuiteRun, 'size' | 'seed'>): Record<string, string> {
  return { TEST_SCOPE: size, TEST_SEED: `${seed}`, ASTRO_TELEMETRY_DISABLED: '1' };
}

/** Empties the log, and returns an `execa` that writes to it. */
function createStarter({ size, seed, log, env }: SuiteRun) {
  mkdirSync(dirname(log), { recursive: true });
  writeFileSync(log, '');
  function* removeColors(line: unknown) {
    yield stripVTControlCharacters(String(line));
  }
  const output = [removeColors, { file: log, append: true }];
  return execa({
    stdio: ['ignore', output, output],
    all: true,
    reject: false,
    env: { ...describeRun({ size, seed }), ...env },
  });
}

/** Otherwise a test that packs the project would replace `build/` while others run its programs. */
export async function preparePackage(): Promise<void> {
  await execa('sh', ['scripts/setup/prepare.sh'], { stdio: 'inherit' });
}

/** Builds the machines' image, which takes longer than a test may. A system that cannot have machines says why. */
export async function prepareHosts(): Promise<void> {
  const run = execa({ stdio: 'inherit', reject: false });
  await run`ops/bin/engram-ops cluster prepare`;
}

export function runVitest(files: readonly string[], suite: SuiteRun): Promise<Count> {
  const isFull = suite.size === 'full';
  const vitest = createStarter(suite)({ ipc: true })('vitest', listVitestArguments(files, isFull));
  return followVitest(vitest, isFull, suite.onResult);
}

/** For `npm test -- PATH`. Vitest prints its own output, so the result has only the figures and what was left out. */
export async function runVitestDirectly(filters: readonly string[], seed: number): Promise<Count> {
  const vitest = execa('vitest', listVitestArguments(filters, false), {
    stdio: 'inherit',
    ipc: true,
    reject: false,
    env: describeRun({ size: 'check', seed }),
  });
  const count = await followVitest(vitest, false, () => undefined);
  return { ...count, failures: [], durations: [] };
}

function listVitestArguments(filters: readonly string[], isFull: boolean): string[] {
  const reporters = ['--reporter=default', `--reporter=${import.meta.dirname}/reporter.ts`];
  return ['run', ...reporters, ...(isFull ? [] : ['--tags-filter=!full']), ...filters];
}

type VitestProcess = Promise<{ exitCode?: number; all?: unknown }> & {
  getEachMessage(): AsyncIterable<unknown>;
};

async function followVitest(
  vitest: VitestProcess,
  isFull: boolean,
  onResult: OnResult,
): Promise<Count> {
  const messages: VitestMessage[] = [];
  for await (const message of vitest.getEachMessage() as AsyncIterable<VitestMessage>) {
    messages.push(message);
    if (typeof message === 'string') continue;
    message.name = relative('.', message.name);
    onResult(message.name, countResult(message, isFull));
  }
  const { exitCode, all = '' } = await vitest;
  return countVitest(messages, exitCode, isFull, String(all));
}

export function needsSiteBuild(files: readonly string[]): boolean {
  return existsSync(chromiumPath) && files.some((file) => file.startsWith('test/site/published/'));
}

/** Builds only the sites that the files open. */
export async function runBrowser(files: readonly string[], suite: SuiteRun): Promise<Count> {
  if (!existsSync(chromiumPath)) return await runEach(files, suite, leaveOutBrowserFile);
  const sites = ['published', 'sample'].filter((site) =>
    files.some((file) => file.startsWith(`test/site/${site}/`)),
  );
  const path = `${suite.log}.json`;
  const env = {
    SITE_URL: siteUrl,
    PLAYWRIGHT_JSON_OUTPUT_NAME: path,
    SITES: sites.join(' '),
  };
  const run = createStarter({ ...suite, env });
  const failure = needsSiteBuild(files) ? await buildSite() : undefined;
  if (failure !== undefined) return failure;
  rmSync(path, { force: true });
  const reporters = `--reporter=list,json,${import.meta.dirname}/browser-reporter.ts`;
  const playwright = run({ ipc: true })('playwright', [
    'test',
    reporters,
    '--pass-with-no-tests',
    ...files,
  ]);
  for await (const message of playwright.getEachMessage()) {
    const { file, passed, failed } = message as unknown as BrowserMessage;
    suite.onResult(file, { passed, failed, failures: [] });
  }
  const { exitCode, all } = await playwright;
  if (!existsSync(path)) return countFailure('playwright wrote no report', all);
  const report = JSON.parse(readFileSync(path, 'utf8')) as PlaywrightReport;
  if (report.errors.length === 0)
    for (const file of files) suite.onResult(file, countBrowserFile(report, file));
  return countBrowserTests(report, exitCode, true);
}

async function leaveOutBrowserFile(file: string): Promise<Count> {
  const leftOut = [{ file, test: 'all its tests', lacks: 'chromium (or CHROMIUM_PATH)' }];
  return { passed: 0, failed: 0, failures: [], leftOut };
}

/** A cached page would pass by the code that is being measured. */
const measuring = { size: 'check', env: { RUNBOOK_CACHE: 'off' } } as const;

/** Of the unit tests. The configuration has the thresholds. */
export function measureCoverage(names: readonly string[], suite: SuiteRun): Promise<Count> {
  const run = createStarter({ ...suite, ...measuring });
  return runEach(names, suite, async (name) =>
    countTool(
      name,
      await run('vitest', ['run', '--config', 'scripts/config/vitest.coverage.config.ts']),
    ),
  );
}

export function runMutants(areas: readonly string[], suite: SuiteRun): Promise<Count> {
  const run = createStarter({ ...suite, ...measuring });
  return runEach(areas, suite, async (area) =>
    countTool(
      area,
      await run({ env: { MUTATION_AREA: area } })('stryker', [
        'run',
        'scripts/config/stryker.config.mjs',
      ]),
    ),
  );
}

function countTool(name: string, { failed, all }: { failed: boolean; all: unknown }): Count {
  return failed ? countFailure(name, String(all)) : { passed: 1, failed: 0, failures: [] };
}

async function runEach(
  ids: readonly string[],
  { onResult }: SuiteRun,
  run: (id: string) => Promise<Count>,
): Promise<Count> {
  const counts: Count[] = [];
  for (const id of ids) {
    const count = await run(id);
    onResult(id, count);
    counts.push(count);
  }
  return addCounts(counts);
}
