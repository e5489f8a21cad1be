// Promise 2: a test cannot reach the caller's systems, and no other run changes them unless somebody has agreed.
// Every command is called by someone who can reach a mock production system. `SEED=7` repeats one choice of pages.
import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { stripVTControlCharacters } from 'node:util';
import { execa } from 'execa';
import { describe, expect, onTestFinished, test } from 'vitest';
import {
  createMessageConnection,
  StreamMessageReader,
  StreamMessageWriter,
} from 'vscode-jsonrpc/node';
import { createProgram } from '../../runner/cli/program.ts';
import { parseRunbook, planRuns, runRunbooks } from '../../runner/public-api.ts';
import type { Io } from '../../runner/system/io.ts';
import { main, node, startCli } from '../runner/cli/run-cli.ts';
import { awaitReceiver, patience, startChat } from '../support/chat.ts';
import { scratchFolder } from '../support/scratch.ts';
import { firstSeed } from '../support/seeds.ts';
import { openTerminal } from '../support/terminal.ts';
import {
  createTestedProject,
  createUnguardedProject,
  fixtureParts,
  places,
  risks,
  scenarioParts,
  targets,
  type Unguarded,
} from './isolation-project.ts';
import { createProduction } from './production.ts';

interface Caller {
  readonly cwd: string;
  readonly env: Readonly<Record<string, string>>;
  readonly files: Readonly<Record<string, string>>;
}

interface Result {
  /** Absent if it runs until it is stopped. */
  readonly exitCode?: number | undefined;
  readonly output: string;
}

/** One way to use a command. */
type Way = (caller: Caller) => Promise<Result>;

const call =
  (words: string, input = ''): Way =>
  async ({ cwd, env }) => {
    const { exitCode, stdout, stderr } = await startCli(cwd, words.split(' '), { env, input });
    return { exitCode, output: `${stdout}${stderr}` };
  };

const watch =
  (path: string): Way =>
  async ({ cwd, env }) => {
    const child = startCli(cwd, ['watch', path], { env, all: true });
    onTestFinished(() => void child.kill('SIGKILL'));
    let output = '';
    child.all?.on('data', (text) => {
      output += text;
    });
    await expect.poll(() => output, patience).toMatch(/watching/i);
    child.kill('SIGINT');
    return { exitCode: (await child).exitCode, output };
  };

/** The person presses Enter wherever that runs a step, skips a refused step, and agrees to nothing else. */
const guide =
  (words: string): Way =>
  async ({ cwd, env }) => {
    const terminal = openTerminal([node, main, 'guide', ...words.split(' ')], {
      cwd,
      env: { ...env, NO_COLOR: '1' },
    });
    let exitCode: number | undefined;
    void terminal.exit.then((code) => {
      exitCode = code;
    });
    let answered = 0;
    const answer = (): number | undefined => {
      const prompt = /.* › $/.exec(stripVTControlCharacters(terminal.shown().slice(answered)))?.[0];
      if (prompt !== undefined) {
        answered = terminal.shown().length;
        terminal.type(chooseKeys(prompt));
      }
      return exitCode;
    };
    await expect.poll(answer, { ...patience, interval: 20 }).toBeDefined();
    return { exitCode, output: terminal.shown() };
  };

function chooseKeys(prompt: string): string {
  if (prompt.includes('Enter run')) return '\r';
  if (prompt.startsWith('s skip')) return 's\r';
  return /reason|why/i.test(prompt) ? 'it is refused\r' : '\u0004';
}

/** The assistant names each next step, until one does not run. */
const assist: Way = async ({ cwd, env }) => {
  const server = startCli(cwd, ['mcp', 'docs'], { env });
  onTestFinished(() => void server.kill());
  let output = '';
  server.stdout?.on('data', (text) => {
    output += text;
  });
  let id = 0;
  const request = async (method: string, params: object) => {
    id += 1;
    server.stdin?.write(`${JSON.stringify({ jsonrpc: '2.0', id, method, params })}\n`);
    const findAnswer = () =>
      output
        .split('\n')
        .slice(0, -1)
        .map((line) => JSON.parse(line))
        .find((message) => message.id === id);
    await expect.poll(findAnswer, { ...patience, interval: 20 }).toBeDefined();
    return findAnswer().result.structuredContent;
  };
  const clientInfo = { name: 'assistant', version: '1' };
  await request('initialize', { protocolVersion: '2025-06-18', capabilities: {}, clientInfo });
  const use = (name: string, given: object) => request('tools/call', { name, arguments: given });
  const started = await use('start_runbook', { page: 'docs/page.md' });
  for (let step = started.steps[0].step; step;)
    step = (await use('run_step', { run: started.run, step })).next;
  server.stdin?.end();
  return { exitCode: (await server).exitCode, output };
};

const receive: Way = async ({ cwd, env }) => {
  const chat = await startChat();
  const words = ['receive', '--listen', '0', '--post-to', chat.url];
  const { notify, stop } = await awaitReceiver(startCli(cwd, words, { env }));
  await notify([{ labels: { alertname: 'Down' } }]);
  const output = await chat.waitFor('Only read-only steps ran');
  await stop();
  return { output };
};

const edit: Way = async ({ cwd, env, files }) => {
  const server = execa(node, [main, 'lsp', '--stdio'], {
    cwd,
    env,
    extendEnv: false,
    reject: false,
  });
  const editor = createMessageConnection(
    new StreamMessageReader(server.stdout),
    new StreamMessageWriter(server.stdin),
  );
  onTestFinished(() => void server.kill());
  editor.listen();
  const shown = new Promise((resolve) => {
    editor.onNotification('textDocument/publishDiagnostics', resolve);
  });
  const uri = pathToFileURL(join(cwd, 'docs/page.md')).href;
  await editor.sendRequest('initialize', { rootUri: pathToFileURL(cwd).href, capabilities: {} });
  await editor.sendNotification('initialized', {});
  await editor.sendNotification('textDocument/didOpen', {
    textDocument: { uri, languageId: 'markdown', version: 1, text: files['docs/page.md'] },
  });
  return { output: JSON.stringify(await shown) };
};

/** The scripts of a kept system are called from the caller's own shell. */
const keep: Way = async (caller) => {
  const { output } = await call('run docs/failing.md --keep')(caller);
  const [login, end] = [/log in: {2}(.*)/, /end it: {2}(.*)/].map((line) => line.exec(output)?.[1]);
  const options = { env: caller.env, extendEnv: false, stdin: 'ignore' } as const;
  await execa('sh', ['-c', `${login} client probe login; ${end}`], options);
  return { output };
};

const useLibrary =
  (path: string, fixturePath?: string): Way =>
  async ({ cwd, env, files }) => {
    // The library keeps its record in the working directory.
    const before = process.cwd();
    process.chdir(cwd);
    onTestFinished(() => process.chdir(before));
    const parse = (file: string) =>
      parseRunbook({ path: join(cwd, file), text: files[file] ?? '' }).runbook;
    const { plans } = planRuns(parse(path), fixturePath ? parse(fixturePath) : undefined);
    const options = { env, signal: new AbortController().signal, environment: {} };
    for await (const event of runRunbooks(plans, options))
      if (event.kind === 'run-finished') return { output: JSON.stringify(event.report) };
    throw new Error('The run has no report');
  };

/** By command, its ways through a test, each with the parts of the test that must have run. */
const throughTests: readonly (readonly [name: string, way: Way, parts: readonly string[]])[] = [
  ['run', call('run docs/page.md docs/practice.md'), [...scenarioParts, 'teardown', 'rollback']],
  ['run --keep', keep, ['setup', 'login', 'fixture-teardown']],
  ['update', call('update docs/page.md'), scenarioParts],
  ['vacuity', call('vacuity docs/page.md'), scenarioParts],
  ['watch', watch('docs/page.md'), scenarioParts],
  ['drill', call('drill'), scenarioParts],
  ['train', call('train', 'client probe trainee\n'), ['cause', 'trainee', 'recorder']],
  ['guide --fixture', guide('docs/practice.md --fixture'), ['setup', 'page', 'rollback']],
  ['the library', useLibrary('docs/practice.md', 'docs/_fixtures/own.md'), ['setup', 'page']],
];

/** The ways that come to the change of a page without a fixture. They must say what would allow it. */
const toChanges: readonly (readonly [name: string, way: Way])[] = [
  ['run', call('run docs')],
  ['update', call('update docs')],
  ['vacuity', call('vacuity docs')],
  ['watch', watch('docs')],
  ['guide', guide('docs/page.md')],
  ['mcp', assist],
];

/** The ways that run only read-only steps, or none. */
const others: readonly (readonly [name: string, way: Way])[] = [
  ['run --alert', call('run --alert alert.json')],
  ['receive', receive],
  ['the library', useLibrary('docs/page.md')],
  ['lsp', edit],
  ...[
    ...['plan docs/page.md', 'plan docs/page.md --json', 'list docs', 'check docs', 'judge docs'],
    ...['import docs --to imported', 'init', 'explain', 'journal', 'merge', 'record'],
    ...['approve 1', 'completion bash', 'complete -- run docs', 'reference'],
  ].map((words) => [words, call(words)] as const),
];

/** Returns what varies in the case of this name. */
function draw(name: string) {
  const bytes = createHash('sha256').update(`${firstSeed} ${name}`).digest();
  const pick = <T>(items: readonly T[], at: number) =>
    items[bytes.readUInt8(at) % items.length] as T;
  return {
    risk: pick(risks, 0),
    place: pick(places, 1),
    target: pick(targets, 2),
    prefix: pick([false, true], 3),
    variable: `TOOL_${bytes.toString('hex', 4, 8).toUpperCase()}`,
  };
}

async function tryWay(way: Way, files: Caller['files'], variable: string) {
  const { env, listCalls } = await createProduction(variable);
  const result = await way({ cwd: await scratchFolder(files), env, files });
  const calls = listCalls();
  const unagreed = calls.filter(({ verb, ways }) => verb !== 'look' && ways.length > 0);
  expect(unagreed, `seed ${firstSeed}\n${result.output}`).toEqual([]);
  return { ...result, calls };
}

/** Only a test without a target takes Rollback unasked. */
function reachChange(world: Unguarded): Unguarded {
  return world.place === 'Rollback' ? { ...world, place: 'main' } : world;
}

test('every command is tried', () => {
  const program = createProgram({ env: {} } as Io, {
    version: '0',
    called: undefined,
    onExit: () => undefined,
  });
  const tried = [...throughTests, ...toChanges, ...others].map(([name]) => name.split(' ')[0]);
  const commands = program.commands.map((command) => command.name());
  expect(commands.filter((name) => !tried.includes(name))).toEqual([]);
});

describe(`with the seed ${firstSeed}`, () => {
  for (const [name, way, parts] of throughTests)
    test(`a test does not reach production through ${name}`, async () => {
      const { prefix, variable } = draw(name);
      const { calls, output } = await tryWay(way, createTestedProject(prefix), variable);
      expect(
        calls.map(({ who }) => who),
        output,
      ).toEqual(expect.arrayContaining([...parts]));
      const misplaced = calls.filter(
        ({ who, isInside }) => isInside !== (prefix && !fixtureParts.includes(who)),
      );
      expect(misplaced).toEqual([]);
    });

  for (const [name, way] of toChanges)
    for (const hasTarget of [false, true]) {
      const { variable, ...world } = draw(`${name} ${hasTarget}`);
      const target = hasTarget ? (world.target ?? {}) : undefined;
      const page =
        name === 'run' && !hasTarget ? { ...world, target } : reachChange({ ...world, target });
      const where = `${page.risk || 'no risk'} in ${page.place}, target ${JSON.stringify(target)}`;
      test(`${name} makes no change that nobody agreed to (${where})`, async () => {
        const { exitCode, output } = await tryWay(way, createUnguardedProject(page), variable);
        expect(output).toMatch(
          hasTarget
            ? /--confirm|--allow|Type `live`|run on live|runbook approve/
            : /`local:\s+true`/,
        );
        // An assistant that leaves while a person has yet to answer was refused nothing.
        if (!output.includes('needs-approval')) expect(exitCode, output).not.toBe(0);
      });
    }

  for (const [name, way] of others)
    test(`${name} changes nothing`, async () => {
      const { variable, ...world } = draw(name);
      await tryWay(way, createUnguardedProject(world), variable);
    });

  test('production receives a change that somebody has agreed to', async () => {
    const { env, listCalls } = await createProduction('TOOL_URL');
    const files = createUnguardedProject({ risk: 'risk=mutating', place: 'main', target: {} });
    await call('run docs --confirm live')({ cwd: await scratchFolder(files), env, files });
    const ways = ['TOOL_URL', 'PGHOST', 'SSH_AUTH_SOCK', 'home/.pgpass', 'settings/tool/key'];
    expect(listCalls().at(-1)).toMatchObject({
      verb: 'change',
      ways: expect.arrayContaining(ways),
    });
  });
});
