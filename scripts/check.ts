// `npm run check`: the command to run before every commit. Runs all checks and lists those that failed.
import { execa } from 'execa';
import pc from 'picocolors';

interface Check {
  readonly name: string;
  readonly command: readonly [string, ...string[]];
  /** Suggested action after a failure. */
  readonly fix: string;
  /** Needs nothing from the checks before it, so it runs beside them. */
  readonly isIndependent?: true;
}

const checks: readonly Check[] = [
  {
    name: 'format and lint',
    command: ['biome', 'check', '--error-on-warnings', '.'],
    fix: 'npm run fix',
    isIndependent: true,
  },
  {
    name: 'types of the site',
    // Only for Astro components: all other files are checked below, ten times faster.
    command: [
      'astro',
      'check',
      '--tsconfig',
      'src/tsconfig.astro.json',
      '--minimumFailingSeverity',
      'warning',
    ],
    fix: 'fix the types above',
  },
  // After the site's check, which generates the types of its content. They are not in git.
  {
    name: 'types',
    // `tsc` is version 6, because Astro's check needs its API.
    command: ['node', 'node_modules/typescript-native/bin/tsc', '--noEmit'],
    fix: 'fix the types above',
  },
  {
    name: 'room boundaries',
    command: [
      'depcruise',
      '--config',
      '.dependency-cruiser.mjs',
      '--output-type',
      'err-long',
      'runner',
      'cluster',
      'ops',
      'src',
      'scripts',
      'test',
    ],
    fix: 'each rule above says how to fix a break',
  },
  { name: 'dead code', command: ['knip'], fix: 'delete it, or use it' },
  {
    name: 'runbooks',
    command: ['node', 'runner/cli/main.ts', 'check', '--strict', 'content', 'content/_fixtures'],
    fix: 'each message above names its line',
    isIndependent: true,
  },
  { name: 'tests', command: ['node', 'scripts/test.ts'], fix: 'npm test -- FILE runs one file' },
];

/** `npm run check -- --no-tests` skips the slow tests. */
const wanted = process.argv.includes('--no-tests')
  ? checks.filter((check) => check.name !== 'tests')
  : checks;

const failed: Check[] = [];
async function run(check: Check): Promise<void> {
  const [file, ...args] = check.command;
  const begin = performance.now();
  const result = await execa({
    reject: false,
    all: true,
    // Tools that prompt for input must not wait for an answer.
    stdin: 'ignore',
    env: { FORCE_COLOR: pc.isColorSupported ? '1' : '0' },
  })(file, args);
  const time = `${((performance.now() - begin) / 1000).toFixed(1)} s`;
  if (result.exitCode === 0) {
    console.log(`${pc.green('ok  ')} ${check.name} ${pc.dim(time)}`);
    return;
  }
  failed.push(check);
  console.log(`${pc.red('FAIL')} ${check.name} ${pc.dim(time)}\n${result.all}\n`);
}

const beside = Promise.all(wanted.filter((check) => check.isIndependent).map(run));
for (const check of wanted) if (!check.isIndependent) await run(check);
await beside;
for (const check of failed) console.log(`${pc.red(check.name)}: ${check.fix}`);
process.exitCode = failed.length > 0 ? 1 : 0;
