// For each command of `runbook`, a use of it in which it meets the planted secrets.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished } from 'vitest';
import {
  createMessageConnection,
  StreamMessageReader,
  StreamMessageWriter,
} from 'vscode-jsonrpc/node';
import { Copies } from '../../../runner/incident/live/hand-over/copies.ts';
import { type HandOverKey, parseKey } from '../../../runner/incident/live/hand-over/key.ts';
import { unseal } from '../../../runner/incident/live/seal.ts';
import { cliEnvironment, main, node, startCli } from '../../runner/cli/run-cli.ts';
import { approve, connect, requestOf } from '../../runner/servers/mcp/assistant.ts';
import { awaitReceiver, startChat } from '../../support/chat.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { openTerminal } from '../../support/terminal.ts';
import {
  callerEnvironment,
  docs,
  labels,
  listProjectFiles,
  needed,
  parameter,
  secrets,
  vaultFiles,
} from './planted.ts';
import { readWritten, type Texts } from './search.ts';

const [plain, failing, member] = [`${docs}/plain.md`, `${docs}/failing.md`, `${docs}/member.md`];
export const pages = [plain, failing, member];
const here = ['--target', 'here'];

/** A copy of the planted project, and all that commands have printed or sent in it. */
export async function openProject() {
  const [vault, temporary] = [await scratchFolder(vaultFiles), await scratchFolder()];
  const given = listProjectFiles(vault);
  const folder = await scratchFolder(given);
  const env = { ...callerEnvironment, TMPDIR: temporary, NO_COLOR: '1' };
  const said: Record<string, string> = {};
  const note = (place: string, text: unknown): string => {
    said[place] = (said[place] ?? '') + String(text);
    return String(text);
  };
  const start = (args: readonly string[], input?: string) =>
    startCli(folder, args, { env, all: true, ...(input !== undefined && { input }) });
  /** Resolves to the output, if the command ends with one of these exit codes. */
  const call = async (args: readonly string[], codes = [0], input?: string): Promise<string> => {
    const { exitCode, all } = await start(args, input);
    expect(codes, String(all)).toContain(exitCode);
    return note(`output of ${args[0]}`, all);
  };
  const collect = (): Texts => ({
    ...said,
    ...readWritten(folder, given),
    ...readWritten(temporary),
  });
  return { folder, vault, env, note, start, call, collect };
}

export type Project = Awaited<ReturnType<typeof openProject>>;

/** Each exchange is the text to wait for, and the answer to it. */
async function guide(
  { folder, env, note }: Project,
  args: readonly string[],
  exchanges: readonly (readonly [string | RegExp, string])[],
): Promise<HandOverKey | undefined> {
  const argv = [
    node,
    main,
    'guide',
    plain,
    ...here,
    '--yes-read-only',
    '--journal',
    'journal.jsonl',
  ];
  const terminal = openTerminal([...argv, ...args], {
    cwd: folder,
    env: { ...cliEnvironment, ...env },
  });
  for (const [text, answer] of exchanges) {
    await terminal.waitFor(text);
    terminal.type(`${answer}\r`);
  }
  await terminal.exit;
  // The terminal itself shows once what a person types.
  const screen = note('screen of guide', terminal.shown().replace(secrets.typed, ''));
  return parseKey(/runbook guide (here\.\w+)/.exec(screen)?.[1] ?? '');
}

/** Whoever has the key must not find a secret either, so this opens what lies beside the locks. */
async function openCopies(
  { folder, note }: Project,
  key: HandOverKey | undefined,
): Promise<string> {
  const host = { prefix: [], env: cliEnvironment, cwd: folder };
  const copies = await new Copies(host, 'here').read(key ?? expect.unreachable('No key was shown'));
  note('files beside the locks', JSON.stringify(readWritten(join(folder, '.runbook/locks'))));
  return note('copies beside the locks', JSON.stringify(copies));
}

const beforeChange = /change[\s\S]*› /;
const again = [
  ['ADMIN_PASS, a secret, again › ', secrets.parameter],
  ['SESSION_TOKEN, a secret, again › ', secrets.capture],
] as const;

/** Leads a run to its change, and has the person approve it. */
async function assist({ folder, env, note }: Project): Promise<void> {
  const { call } = await connect(folder, here, { path: docs, env });
  const use = async (tool: string, given: Record<string, unknown>) => {
    const answer = await call(tool, given);
    note('answers of mcp', JSON.stringify(answer));
    expect(answer.isError, answer.text).toBe(false);
    return answer;
  };
  const parameters = { ADMIN_PASS: secrets.parameter };
  const { run } = (await use('start_runbook', { page: plain, parameters })).data;
  for (const step of ['open', 'load', 'compute', 'look']) await use('run_step', { run, step });
  await use('add_note', { run, text: `The session is ${secrets.capture}` });
  const asked = await use('run_step', { run, step: 'change' });
  const files = readWritten(join(folder, '.runbook/locks'));
  const code = requestOf(asked).split('.')[1] ?? '';
  const opened = Object.values(files).map((text) => unseal(code, text));
  expect(note('request for approval', JSON.stringify([files, opened]))).toContain('backup.tar');
  note('screen of approve', await approve(folder, asked, 'here'));
  await use('run_step', { run, step: 'change' });
  await use('end_run', { run });
}

async function hoverInEditor({ folder, start, note }: Project): Promise<void> {
  const server = start(['lsp', '--stdio']);
  onTestFinished(() => void server.kill());
  const editor = createMessageConnection(
    new StreamMessageReader(server.readable()),
    new StreamMessageWriter(server.writable()),
  );
  editor.listen();
  const [uri, text] = [
    pathToFileURL(join(folder, member)).href,
    readFileSync(join(folder, member), 'utf8'),
  ];
  await editor.sendRequest('initialize', { rootUri: pathToFileURL(folder).href, capabilities: {} });
  await editor.sendNotification('initialized', {});
  await editor.sendNotification('textDocument/didOpen', {
    textDocument: { uri, languageId: 'markdown', version: 1, text },
  });
  const position = {
    line: text.split('\n').findIndex((line) => line.includes('name=user')),
    character: 1,
  };
  const hover = await editor.sendRequest('textDocument/hover', { textDocument: { uri }, position });
  expect(note('answers of lsp', JSON.stringify(hover))).toContain('failed');
  editor.dispose();
}

/** A command that runs no step still has the secrets in its environment. */
const withoutSteps =
  (...args: readonly string[]) =>
  async ({ call }: Project): Promise<void> =>
    void (await call(args, [0, 1, 2]));

/** A command that another way uses too is listed with that way's name. */
export const ways: Readonly<Record<string, string | ((project: Project) => Promise<void>)>> = {
  init: withoutSteps('init', '--ci'),
  explain: withoutSteps('explain'),
  list: withoutSteps('list', docs),
  check: withoutSteps('check', docs),
  import: withoutSteps('import', `${docs}/index.md`, '--to', 'imported'),
  completion: withoutSteps('completion', 'bash'),
  async plan({ call }) {
    await call(['plan', plain, ...here, ...parameter]);
    await call(['plan', plain, ...here, ...parameter, '--json']);
    await call(['plan', plain, '--param', `ADMIN_PASS=${secrets.parameter}!`], [2]);
  },
  async run({ call, vault }) {
    await call(['run', ...pages, ...here, ...parameter, '--report', 'live.json'], [1]);
    await call(['run', ...pages, ...parameter, '--reuse', '--keep'], [1]);
    await call(['run', plain, '--reuse']);
    const ticket = await call(
      ['run', '--alert', join(vault, 'alert.json'), ...here, ...parameter],
      [0, 4],
    );
    expect(ticket).toContain('#incident=');
  },
  async watch({ start, note }) {
    const watch = start(['watch', failing, ...parameter]);
    onTestFinished(() => void watch.kill());
    let shown = '';
    watch.stdout?.on('data', (text) => {
      shown += text;
    });
    await expect.poll(() => shown).toMatch(/1 failed/);
    watch.kill('SIGINT');
    note('output of watch', (await watch).all);
  },
  async update({ call, folder }) {
    await call(['update', ...pages, ...parameter, '--add'], [0, 1]);
    expect(readFileSync(join(folder, failing), 'utf8')).toContain('SMTP_PW=<secret>');
  },
  async vacuity({ call }) {
    await call(['vacuity', ...pages, ...parameter, '--json'], [0, 1, 3]);
  },
  async guide(project) {
    const key = await guide(project, parameter, [
      [beforeChange, `!cat ${project.vault}/settings; echo "$SESSION_TOKEN $ADMIN_PASS $pw"`],
      [/done[\s\S]*› /, `!sleep 0; echo DB_PASSWORD=${secrets.typed}`],
      [/done[\s\S]*› /, 'q'],
    ]);
    expect(await openCopies(project, key)).toContain(needed[0]);
    await project.call(['import', 'journal.jsonl', '--to', 'drafts']);
    expect(project.collect()['drafts/_journal.md']).toContain(needed[0]);
    await guide(project, ['--resume'], [...again, [beforeChange, 'y']]);
    await guide(project, ['--undo'], [...again, [beforeChange, 'y']]);
    await openCopies(project, key);
    await project.call(['journal', 'journal.jsonl']);
    await project.call(['journal', '.', '--json']);
    const values = `${secrets.capture} ${secrets.parameter}`;
    expect(readFileSync(join(project.vault, 'effects'), 'utf8')).toBe(
      `${values}\nundo ${values}\n`,
    );
  },
  journal: 'guide',
  async train({ call }) {
    await call(['train', 'Leak'], [1], 'exit\n');
  },
  async drill({ call }) {
    expect(await call(['drill'], [1])).toContain('Leak');
  },
  async merge({ call }) {
    for (const part of [1, 2])
      await call(
        ['run', ...pages, ...parameter, '--shard', `${part}/2`, '--report', `${part}.json`],
        [0, 1],
      );
    await call(['merge', '1.json', '2.json', '--report', 'all.json'], [1]);
    await call(['record', 'all.json']);
    await call(['judge', docs], [0, 1, 3]);
  },
  record: 'merge',
  judge: 'merge',
  async receive({ start, note }) {
    const chat = await startChat();
    const args = ['receive', '--listen', '0', '--post-to', chat.url, ...here, ...parameter];
    const child = start(args);
    const receiver = await awaitReceiver(child);
    await receiver.notify([{ status: 'firing', labels }]);
    await chat.waitFor('#incident=');
    note('metrics of receive', await receiver.get('/metrics'));
    note('chat', chat.texts.join('\n'));
    await receiver.stop();
    note('output of receive', (await child).all);
  },
  async lsp(project) {
    await project.call(['run', member], [1]);
    await hoverInEditor(project);
  },
  mcp: assist,
  approve: 'mcp',
};
