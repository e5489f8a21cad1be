// @module-tag full
// `runbook-runner`, which `npm run bundle` builds: packed, installed into an empty folder, run from there.
import { globSync } from 'node:fs';
import { copyFile, mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { guideSteps } from '../repo/guide-steps.ts';
import { packRunner } from '../support/pack-runner.ts';
import { scratchFolder } from '../support/scratch.ts';

const root = resolve(import.meta.dirname, '../..');
const facts = 'runbook: { risk: low, duration: 1m, prerequisites: [], rollback: Nothing to undo. }';

const page = (code: string, language: string, sample: string): string =>
  [
    '---',
    'title: Elsewhere',
    facts,
    '---',
    '',
    '## Steps',
    '',
    '```bash',
    code,
    '```',
    '',
    `\`\`\`${language} expect`,
    sample,
    '```',
    '',
  ].join('\n');

let folder = '';
let cache = '';
/** The name of the packed file, which is in `folder`. */
let tarball = '';

/** As `npx runbook …` there; nothing of this repository is in reach. */
async function runbook(...args: readonly string[]) {
  const program = join(folder, 'node_modules/.bin/runbook');
  const { exitCode, stdout, stderr } = await execa(program, args, {
    cwd: folder,
    reject: false,
    stdin: 'ignore',
    extendEnv: false,
    env: { PATH: process.env['PATH'] ?? '', HOME: folder, XDG_CACHE_HOME: cache, NO_COLOR: '1' },
  });
  return { exitCode, stdout, stderr };
}

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'runbooks-package-'));
  cache = join(folder, 'cache');
  tarball = await packRunner(folder);
  await writeFile(join(folder, 'package.json'), '{ "private": true, "type": "module" }\n');
  // It brings all that it needs: an installation that asked a registry for more would fail here.
  await execa('npm', ['install', '--offline', '--no-audit', '--no-fund', `./${tarball}`], {
    cwd: folder,
  });
  await mkdir(join(folder, 'docs'));
  await writeFile(join(folder, 'docs/holds.md'), page('echo "$GREETING"', 'text', 'hello'));
  await writeFile(
    join(folder, 'runbook.config.ts'),
    [
      "import type { RunbookConfig } from 'runbook-runner';",
      "export const config: RunbookConfig = { env: { GREETING: 'hello' }, template: [], local: true };",
      '',
    ].join('\n'),
  );
}, 600_000);

afterAll(() => rm(folder, { recursive: true, force: true }));

describe('the installed package', () => {
  test('brings no dependencies', async () => {
    expect((await readdir(join(folder, 'node_modules'))).toSorted()).toEqual([
      '.bin',
      '.package-lock.json',
      'runbook-runner',
    ]);
  });

  test('has the lab and the host tools, and no program of Engram', async () => {
    const programs = join(folder, 'node_modules/.bin');
    const names = (await readdir(programs)).toSorted();
    expect(names).toEqual([
      'runbook',
      'runbook-alert',
      'runbook-changes',
      'runbook-doctor',
      'runbook-lab',
    ]);
    for (const name of names)
      expect((await execa(join(programs, name), ['--help'])).stdout).toContain(`Usage: ${name} `);
  });

  test('names Engram in no file', async () => {
    const { stdout, exitCode } = await execa({
      cwd: folder,
      reject: false,
    })`grep -ril engram node_modules`;
    expect([stdout, exitCode]).toEqual(['', 1]);
  });

  test('has every file that it exports, and every script of the lab', async () => {
    const installed = join(folder, 'node_modules/runbook-runner');
    const { exports } = JSON.parse(await readFile(join(installed, 'package.json'), 'utf8'));
    const exported = JSON.stringify(exports).match(/(?<=:")[^"]+/g) ?? [];
    const wanted = [...exported, ...globSync('lab/**/*.sh', { cwd: root })];
    expect(wanted.filter((path) => globSync(path, { cwd: installed }).length === 0)).toEqual([]);
  });

  test('has a README whose first page works in an empty folder', async () => {
    const cwd = await scratchFolder();
    await copyFile(join(folder, tarball), join(cwd, tarball));
    const readme = await readFile(join(folder, 'node_modules/runbook-runner/README.md'), 'utf8');
    const env = { PATH: process.env['PATH'] ?? '', HOME: cwd, npm_config_offline: 'true' };
    const shell = execa({ cwd, env, extendEnv: false, stripFinalNewline: false });
    const steps = guideSteps(readme);
    expect(steps.map(({ kind }) => kind)).toEqual(['commands', 'commands', 'file', 'commands']);
    for (const step of steps) {
      if (step.kind === 'file') await writeFile(join(cwd, step.path), step.text);
      else expect((await shell`sh -ec ${step.code}`).stdout).toMatch(step.prints ?? /./);
    }
  });

  test('knows its version', async () => {
    const { version } = JSON.parse(await readFile(join(root, 'package.json'), 'utf8')) as {
      version: string;
    };
    expect(await runbook('--version')).toEqual({ exitCode: 0, stdout: version, stderr: '' });
  });

  test('runs a page with a config in TypeScript', async () => {
    const { exitCode, stdout } = await runbook('run', 'docs/holds.md', '--json');
    expect(exitCode).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject({ outcome: 'pass', totals: { assertions: 2 } });
  });

  test('judges with jq', async () => {
    await writeFile(join(folder, 'docs/jq.md'), page(`echo '{"n":4}'`, 'jq', '.n < 4'));
    const { exitCode, stdout } = await runbook('run', 'docs/jq.md');
    expect(exitCode).toBe(1);
    expect(stdout).toContain('docs/jq.md:13');
  });

  test('says what is wrong with a page', async () => {
    await writeFile(join(folder, 'docs/wrong.md'), page('true', 'text', '<wrod>'));
    const { exitCode, stdout } = await runbook('check', 'docs/wrong.md');
    expect(exitCode).toBe(2);
    expect(stdout).toContain('docs/wrong.md:13:1 error Unexpected `<wrod>`');
  });

  test('tells a wrong command line in one line, whichever file of the bundle notices', async () => {
    expect(await runbook('check', 'nowhere.md')).toEqual({
      exitCode: 2,
      stdout: '',
      stderr: `error: Cannot find \`nowhere.md\`: specify a Markdown file, a folder or a pattern\nhint: there is nothing at \`${join(folder, 'nowhere.md')}\``,
    });
  });

  test('types a config file without a library beside it', async () => {
    const tsc = join(root, 'node_modules/typescript-native/bin/tsc');
    const flags = ['--noEmit', '--strict', '--module', 'nodenext'];
    await execa(tsc, [...flags, 'runbook.config.ts'], { cwd: folder });
    await writeFile(
      join(folder, 'wrong.ts'),
      "import type { RunbookConfig } from 'runbook-runner';\nexport const config: RunbookConfig = { pth: [] };\n",
    );
    const wrong = await execa(tsc, [...flags, 'wrong.ts'], { cwd: folder, reject: false });
    expect(wrong.stdout).toContain("'pth' does not exist in type 'RunbookConfig'");
  });

  test('is a library too, with types', async () => {
    await writeFile(
      join(folder, 'own.ts'),
      [
        "import { readFileSync } from 'node:fs';",
        "import { parseRunbook, planRuns, runRunbooks, type RunReport } from 'runbook-runner';",
        '',
        "const { runbook } = parseRunbook({ path: 'docs/holds.md', text: readFileSync('docs/holds.md') });",
        'const { plans } = planRuns(runbook, undefined);',
        'const never = new AbortController().signal;',
        'let report: RunReport | undefined;',
        "for await (const event of runRunbooks(plans, { env: { PATH: process.env.PATH ?? '', GREETING: 'hello' }, signal: never, environment: {} }))",
        "  if (event.kind === 'run-finished') report = event.report;",
        'console.log(report?.outcome);',
        '',
      ].join('\n'),
    );
    const { stdout } = await execa(process.execPath, ['own.ts'], { cwd: folder });
    expect(stdout).toBe('pass');
  });

  test('explains the format and the diagnostics', async () => {
    expect((await runbook('explain')).stdout).toContain('runbook-format');
    const { exitCode, stdout } = await runbook('explain', 'parse/unclosed-fence');
    expect([exitCode, stdout]).toEqual([0, expect.stringContaining('## How to fix it')]);
  });

  test('passes on the licences of what is in it', async () => {
    const notices = await readFile(
      join(folder, 'node_modules/runbook-runner/build/THIRD-PARTY-NOTICES.md'),
      'utf8',
    );
    for (const name of ['commander', 'jq-wasm', 'micromark', 'yaml', 'zod'])
      expect(notices).toMatch(new RegExp(`^## ${name} [\\d.]+ \\(\\S+\\)$`, 'm'));
  });
});

describe('what was kept of a page', () => {
  test('is used while its text is the same, and never after that', async () => {
    const file = join(folder, 'docs/kept.md');
    await writeFile(file, page('echo 1', 'text', '1'));
    expect((await runbook('run', 'docs/kept.md')).exitCode).toBe(0);
    expect((await runbook('run', 'docs/kept.md')).exitCode).toBe(0);
    await writeFile(file, page('echo 1', 'text', '2'));
    expect(await runbook('run', 'docs/kept.md')).toMatchObject({ exitCode: 1, stderr: '' });
  });

  test('does no harm when it is damaged', async () => {
    await writeFile(join(folder, 'docs/damaged.md'), page('echo 1', 'text', '1'));
    await runbook('run', 'docs/damaged.md');
    const [build = ''] = await readdir(join(cache, 'runbook'));
    const kept = join(cache, 'runbook', build);
    for (const name of await readdir(kept)) await writeFile(join(kept, name), '{"key":');
    expect((await runbook('run', 'docs/damaged.md')).exitCode).toBe(0);
  });
});
