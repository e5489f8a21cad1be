// Starts vitest and Playwright for some or all of their files, and the tools that measure the tests.
import { mkdir, readFile, rm } from 'node:fs/promises';
import { execa } from 'execa';
import { docsUrl } from '../../ops/cli/docs.ts';
import { countBrowserTests, type PlaywrightReport } from './browser-tests.ts';
import type { Count } from './count.ts';
import { mutationAreas } from './mutation-areas.ts';
import { countVitest, type VitestReport } from './vitest.ts';

const results = '.cache/test';
/** Browser tests expect the site at the root of a host, whatever `homepage` says. One builds its own below a path. */
const SITE_URL = new URL(docsUrl).origin;

function starter(isFull: boolean) {
  return execa({
    stdio: 'inherit',
    reject: false,
    env: { TEST_SCOPE: isFull ? 'full' : 'change', ASTRO_TELEMETRY_DISABLED: '1' },
  });
}

/** `filters`: parts of paths. None: all files. */
export async function runVitest(filters: readonly string[], isFull: boolean): Promise<Count> {
  const run = starter(isFull);
  const file = await freeReport('vitest.json');
  // Otherwise the test that packs the project would replace `build/` while others run its programs.
  if (isFull) await run('sh', ['scripts/setup/prepare.sh']);
  // The first machines of a system take longer to build than a fixture may. A system that cannot have any says so here.
  await run('ops/bin/engram-ops', ['cluster', 'prepare']);
  const { exitCode } = await run('vitest', [
    ...['run', '--reporter=default', '--reporter=json', `--outputFile.json=${file}`],
    ...(isFull ? [] : ['--tags-filter=!full']),
    ...filters,
  ]);
  const report = await readJson<VitestReport>(file);
  if (report === undefined) return broken('vitest wrote no report');
  return countVitest(report, exitCode, isFull);
}

/** `files`: paths from the root. None: all files. Builds only the sites that they open. */
export async function runBrowser(files: readonly string[], isFull: boolean): Promise<Count> {
  const run = starter(isFull);
  const sites = ['published', 'sample'].filter(
    (site) => files.length === 0 || files.some((file) => file.startsWith(`test/site/${site}/`)),
  );
  if (sites.includes('published')) {
    const built = await run({ env: { SITE_URL } })('astro', ['build', '--force', '--silent']);
    if (built.exitCode !== 0) return broken('astro build failed');
  }
  const file = await freeReport('playwright.json');
  const env = { SITE_URL, PLAYWRIGHT_JSON_OUTPUT_NAME: file, SITES: sites.join(' ') };
  const { exitCode } = await run({ env })('playwright', [
    'test',
    '--reporter=list,json',
    '--pass-with-no-tests',
    ...files,
  ]);
  const report = await readJson<PlaywrightReport>(file);
  if (report === undefined) return broken('playwright wrote no report');
  return countBrowserTests(report, exitCode, files.length > 0);
}

/** Measures the unit tests: their coverage, and the mutants that they notice. Each tool has its own threshold. */
export async function measureTests(): Promise<Count> {
  const run = starter(false);
  const failures: string[] = [];
  const covered = await run('vitest', ['run', '--config', 'vitest.coverage.config.ts']);
  if (covered.exitCode !== 0) failures.push('coverage: see above, and .cache/coverage/index.html');
  const areas = Object.keys(mutationAreas);
  for (const area of areas) {
    const mutated = await run({ env: { MUTATION_AREA: area } })('stryker', ['run']);
    if (mutated.exitCode !== 0) failures.push(`mutants: MUTATION_AREA=${area} npx stryker run`);
  }
  return { passed: 1 + areas.length - failures.length, failed: failures.length, failures };
}

async function freeReport(name: string): Promise<string> {
  await mkdir(results, { recursive: true });
  await rm(`${results}/${name}`, { force: true });
  return `${results}/${name}`;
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
