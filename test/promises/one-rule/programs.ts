// Starts `runbook` at a terminal and as a server, either in this process or as the real program. Shells are always real.
import { cpSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { InMemoryTransport, McpServer } from '@modelcontextprotocol/server';
import { cli } from '../../../runner/cli/cli.ts';
import { loadConfig } from '../../../runner/project/config/config.ts';
import { resolveTarget } from '../../../runner/project/config/targets.ts';
import { Catalog } from '../../../runner/servers/mcp/catalog.ts';
import { PageSessions } from '../../../runner/servers/mcp/page-sessions.ts';
import { addTools } from '../../../runner/servers/mcp/tools.ts';
import type { Io } from '../../../runner/system/io.ts';
import { cliEnvironment, main, node } from '../../runner/cli/run-cli.ts';
import { openTerminal } from '../../support/terminal.ts';

export interface Program {
  readonly screen: () => string;
  readonly type: (line: string) => void;
  readonly pressCtrlC: () => void;
  readonly hasEnded: () => boolean;
  /** Only a program in this process has it. */
  readonly exitCode?: () => number | undefined;
  readonly kill: () => Promise<void>;
}

export interface Server {
  readonly client: Client;
  readonly kill: () => Promise<void>;
}

export interface Programs {
  readonly start: (folder: string, args: readonly string[], user: string) => Program;
  readonly serve: (folder: string) => Promise<Server>;
}

const environmentOf = (folder: string, user: string) => ({
  ...cliEnvironment,
  RUNBOOK_LOCKS: join(folder, '.runbook/locks'),
  XDG_STATE_HOME: join(cliEnvironment['XDG_STATE_HOME'] ?? '', user),
  USER: user,
  NO_COLOR: '1',
  TERM: 'dumb',
});

/** A run cannot be killed inside this process, so the files are put back as they were at that moment. */
async function feignKill(folder: string, end: () => Promise<unknown>): Promise<void> {
  const [files, copy] = [join(folder, '.runbook'), join(folder, '.moment')];
  mkdirSync(files, { recursive: true });
  cpSync(files, copy, { recursive: true, verbatimSymlinks: true });
  await end();
  rmSync(files, { recursive: true });
  cpSync(copy, files, { recursive: true, verbatimSymlinks: true });
  rmSync(copy, { recursive: true });
}

function createKeyboard(folder: string, user: string) {
  const interrupt = new AbortController();
  let screen = '';
  let onLine: ((line: string | undefined) => void) | undefined;
  let onCtrlC: (() => void) | undefined;
  const write = async (text: string) => {
    screen += text;
  };
  const readLine = (signal: AbortSignal) =>
    new Promise<string | undefined>((resolve) => {
      onLine = resolve;
      if (signal.aborted) resolve(undefined);
      signal.addEventListener('abort', () => resolve(undefined));
    });
  const output = { write, isTerminal: true, columns: 400 };
  const io: Io = {
    stdin: {
      isTerminal: true,
      readLine,
      openTerminal: async () => ({
        columns: 400,
        rows: 50,
        print: write,
        async ask(prompt) {
          await write(prompt);
          const text = await readLine(interrupt.signal);
          return text === undefined ? { kind: 'gone' } : { kind: 'text', text };
        },
        duringWork(work, onInterrupt) {
          onCtrlC = onInterrupt;
          return work().finally(() => {
            onCtrlC = undefined;
          });
        },
      }),
    },
    stdout: output,
    stderr: output,
    cwd: folder,
    env: environmentOf(folder, user),
    signal: interrupt.signal,
  };
  return {
    io,
    screen: () => screen,
    type(line: string) {
      screen += `${line}\n`;
      onLine?.(line);
    },
    pressCtrlC: () => (onCtrlC ? onCtrlC() : interrupt.abort()),
  };
}

export const inThisProcess: Programs = {
  start(folder, args, user) {
    const { io, ...keyboard } = createKeyboard(folder, user);
    let exitCode: number | undefined;
    const ended = cli(args, io).then((code) => {
      exitCode = code;
    });
    const end = () => {
      keyboard.pressCtrlC();
      return ended;
    };
    return {
      ...keyboard,
      hasEnded: () => exitCode !== undefined,
      exitCode: () => exitCode,
      kill: () => feignKill(folder, end),
    };
  },
  async serve(folder) {
    const { io } = createKeyboard(folder, 'alice');
    const target = resolveTarget('live', (await loadConfig(undefined, folder)).config);
    const sessions = new PageSessions(target, {}, io);
    const server = new McpServer({ name: 'runbook', version: '0' });
    const catalog = new Catalog(['a.md'], { target: 'live', isLive: true }, io);
    addTools(server, { catalog, sessions });
    const client = new Client({ name: 'assistant', version: '1' });
    const [near, far] = InMemoryTransport.createLinkedPair();
    await server.connect(far);
    await client.connect(near);
    return { client, kill: () => feignKill(folder, () => sessions.endAll()) };
  },
};

export const realPrograms: Programs = {
  start(folder, args, user) {
    const argv = ['sh', '-c', `echo $$ >${user}.pid; exec "$@"`, 'sh', node, main];
    const terminal = openTerminal([...argv, ...args], {
      cwd: folder,
      env: environmentOf(folder, user),
      columns: 400,
    });
    let hasEnded = false;
    const ended = terminal.exit.then(() => {
      hasEnded = true;
    });
    return {
      screen: terminal.shown,
      type: (line) => terminal.type(`${line}\r`),
      pressCtrlC: () => terminal.type('\x03'),
      hasEnded: () => hasEnded,
      kill() {
        process.kill(Number(readFileSync(join(folder, `${user}.pid`), 'utf8')), 'SIGKILL');
        return ended;
      },
    };
  },
  async serve(folder) {
    const transport = new StdioClientTransport({
      command: node,
      args: [main, 'mcp', 'a.md', '--target', 'live'],
      cwd: folder,
      env: environmentOf(folder, 'alice'),
    });
    const client = new Client({ name: 'assistant', version: '1' });
    await client.connect(transport);
    return { client, kill: async () => void process.kill(transport.pid ?? Number.NaN, 'SIGKILL') };
  },
};
