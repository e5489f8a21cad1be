// Whenever a full run fails, no shortcut exits with 0, and the site does not say that today's files have passed.
// `SEED=7` repeats one round of edits, and `SCHEDULES=1000` makes that many.
import { appendFileSync, chmodSync, cpSync, globSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { createSeededRandom, randomInteger } from '../../cluster/io/random.ts';
import { cli } from '../../runner/cli/cli.ts';
import { parseRunbook, readResults } from '../../runner/index.ts';
import { summarizePage } from '../../starlight/data/page-summary.ts';
import { cliEnvironment } from '../runner/cli/run-cli.ts';
import { scratchFolder } from '../support/scratch.ts';
import { scheduleSeeds } from '../support/seeds.ts';
import { describeProject, edits, programs } from './record/project.ts';

/** The commands run in this process, because a thousand rounds would spend most of their time starting Node. */
async function runbook({ folder, env }, words) {
  process.chdir(folder);
  const texts = [];
  const output = {
    write: async (text) => void texts.push(text),
    isTerminal: false,
    columns: 100,
  };
  const exitCode = await cli(words.split(' '), {
    ...{ stdin: { isTerminal: false }, stdout: output, stderr: output },
    cwd: folder,
    env: { ...cliEnvironment, PROJECT: folder, ...env },
    signal: new AbortController().signal,
  });
  process.chdir(import.meta.dirname);
  const printed = texts.join('');
  expect(exitCode, printed).not.toBe(70);
  return { exitCode, printed };
}

const git = ({ folder }, ...words) =>
  execa('git', ['-c', 'user.name=test', '-c', 'user.email=test@example.com', ...words], {
    cwd: folder,
  });

async function commit(project) {
  await git(project, 'add', '--all');
  await git(project, 'commit', '--quiet', '--allow-empty', '--message', 'A change');
}

/** Node keeps a config that it has loaded, so each state of the project needs a folder of its own. */
async function copy({ folder, env }) {
  const other = await scratchFolder();
  cpSync(folder, other, { recursive: true });
  return { folder: other, env: { ...env } };
}

async function recordProject({ recordOutput = true, declaresInputs = true } = {}) {
  const files = describeProject({ recordOutput, declaresInputs });
  const project = { folder: await scratchFolder(files), env: {} };
  for (const name of programs) chmodSync(join(project.folder, name), 0o755);
  await git(project, 'init', '--quiet', '--template=');
  for (const words of ['run docs --reuse --report .runbook/all.json', 'record .runbook/all.json']) {
    const { exitCode, printed } = await runbook(project, words);
    expect(exitCode, printed).toBe(0);
  }
  await commit(project);
  return project;
}

/** What people do between an edit and the next question. */
const habits = {
  nothing: async () => undefined,
  commit,
  'clone anew': async ({ folder }) =>
    rmSync(join(folder, '.runbook'), { recursive: true, force: true }),
  'run one scenario': (project) => runbook(project, 'run docs/_scenarios/a.md'),
  'run with another value': (project) => runbook(project, 'run docs/down.md --param MODE=quick'),
  async 'record a sample'(project) {
    await runbook(project, 'run docs --changed HEAD --budget 1ms --report .runbook/some.json');
    await runbook(project, 'record .runbook/some.json');
  },
};

/** Each of these executes `docs/greet.md` as a test. `reuse-ends.process.test.ts` tries `watch`. */
const testRuns = [
  'run docs/greet.md',
  'run docs/greet.md --step greet',
  'run docs/greet.md --retry 1 --reporter tap',
  'update docs/greet.md --check',
  'vacuity docs/greet.md',
];

const otherCommands = [
  ...['watch', 'drill', 'merge', 'record', 'init', 'explain', 'list', 'check', 'import', 'plan'],
  ...['completion', 'guide', 'mcp', 'train', 'receive', 'journal', 'lsp', 'approve'],
];

const shortcuts = ['judge docs', 'run docs --changed HEAD', 'run docs --reuse'];

async function summarizePages({ folder, env }) {
  const results = await readResults('docs', { cwd: folder, env });
  return globSync('docs/*.md', { cwd: folder }).map((path) => {
    const { runbook: page } = parseRunbook({ path, text: readFileSync(join(folder, path)) });
    return summarizePage(results, page);
  });
}

/** Returns the pages of which the site says that they have passed, and that nothing has changed since. */
async function listPassedPages(project) {
  return (await summarizePages(project))
    .filter(({ verdict, changes }) => verdict === 'passed' && changes.length === 0)
    .map(({ file }) => file);
}

async function makeEdits(start, random) {
  const pickEntry = (table) =>
    Object.entries(table)[randomInteger(random, Object.keys(table).length)];
  const story = [];
  let project = start;
  for (let left = 1 + randomInteger(random, 2); left > 0; left -= 1) {
    project = await copy(project);
    const [[kind, edit], [name, habit]] = [pickEntry(edits), pickEntry(habits)];
    story.push(`${kind} (${edit(random, project)}), then ${name}`);
    await habit(project);
  }
  return { project, story: story.join('\n') };
}

/** Returns the pages that a full run does not pass, or undefined if it passes. */
async function runFully(project) {
  const { exitCode, printed } = await runbook(await copy(project), 'run docs --json');
  if (exitCode === 0) return undefined;
  const [report = '{"runbooks":[]}'] = /^\{$.*^\}$/ms.exec(printed) ?? [];
  const { runbooks } = JSON.parse(report);
  return runbooks.filter(({ outcome }) => outcome !== 'pass').map(({ file }) => file);
}

const seeds = scheduleSeeds(16, 200);

test('no shortcut passes what a full run fails', { timeout: seeds.length * 30_000 }, async () => {
  const starts = [];
  for (const declaresInputs of [true, false])
    for (const recordOutput of [true, false])
      starts.push(await recordProject({ recordOutput, declaresInputs }));
  let failing = 0;
  for (const seed of seeds) {
    const random = createSeededRandom(seed);
    const { project, story } = await makeEdits(starts[seed % starts.length], random);
    const failed = await runFully(project);
    if (failed === undefined) continue;
    failing += 1;
    const repeat = `SEED=${seed}\n${story}\n`;
    const passed = await listPassedPages(project);
    expect
      .soft(
        passed.filter((page) => failed.includes(page)),
        `the site, ${repeat}`,
      )
      .toEqual([]);
    for (const words of shortcuts) {
      const { exitCode } = await runbook(await copy(project), words);
      expect.soft(exitCode, `${words}, ${repeat}`).not.toBe(0);
    }
  }
  process.stdout.write(`From SEED=${seeds[0]}, ${failing} of ${seeds.length} rounds broke a run\n`);
  if (seeds.length > 1) expect(failing).toBeGreaterThan(seeds.length / 4);
});

const kindsOfProject = [
  ['with', true],
  ['without', false],
];

test.for(kindsOfProject)(
  '%s declared inputs, every shortcut passes without a run in another folder and after an edit of prose',
  async ([, declaresInputs]) => {
    const project = await copy(await recordProject({ declaresInputs }));
    appendFileSync(join(project.folder, 'docs/down.md'), 'More prose.\n');
    expect(await listPassedPages(project)).toEqual(
      expect.arrayContaining(['docs/down.md', 'docs/greet.md']),
    );
    expect((await runbook(project, 'judge docs')).exitCode).toBe(0);
    for (const words of shortcuts.slice(1)) {
      const { exitCode, printed } = await runbook(project, `${words} --json`);
      const executed = JSON.parse(printed).runbooks.filter(({ reused }) => !reused);
      expect([exitCode, executed]).toEqual([0, []]);
    }
  },
);

test.for(kindsOfProject)(
  '%s declared inputs, a comment in a script outdates no page, and every shortcut wants the same runs',
  async ([, declaresInputs]) => {
    const project = await recordProject({ declaresInputs });
    appendFileSync(join(project.folder, 'scripts/status.sh'), '# A comment.\n');
    await commit(project);
    const pages = await summarizePages(project);
    expect(pages.map(({ verdict, changes }) => [verdict, changes])).toEqual(
      pages.map(() => ['passed', ['files']]),
    );
    const judged = await runbook(project, 'judge docs --json');
    const due = JSON.parse(judged.printed).mustRun.map(({ run }) => run);
    expect([judged.exitCode, due.length]).toEqual([3, 4]);
    for (const words of shortcuts.slice(1)) {
      const other = await copy(project);
      await runbook(other, `${words} --report report.json`);
      const { runbooks } = JSON.parse(readFileSync(join(other.folder, 'report.json'), 'utf8'));
      const executed = runbooks.filter(({ reused }) => !reused);
      expect(executed.map((run) => (run.scenario ?? run).file)).toEqual(due);
      expect((await runbook(other, 'judge docs')).exitCode).toBe(0);
    }
  },
);

test('every command is known here', async () => {
  const { printed } = await runbook({ folder: '/', env: {} }, '--help');
  const known = [...shortcuts, ...testRuns, ...otherCommands].map((words) => words.split(' ')[0]);
  expect(new Set(printed.match(/(?<=^ {2})[a-z][a-z-]*/gm))).toEqual(new Set(known));
});

test.for(testRuns)(
  'a failure in `%s` outranks the committed pass, whatever its cause',
  async (words) => {
    const project = await recordProject();
    expect((await runbook({ ...project, env: { UNDECLARED: ' too' } }, words)).exitCode).not.toBe(
      0,
    );
    expect(await listPassedPages(project)).not.toContain('docs/greet.md');
    expect((await runbook(project, 'judge docs')).exitCode).toBe(3);
  },
);
