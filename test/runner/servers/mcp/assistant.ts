// An assistant, played by the protocol's own client, and the person who approves its steps.
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { onTestFinished } from 'vitest';
import { openTerminal } from '../../../support/terminal.ts';
import { cliEnvironment, main, node } from '../../cli/run-cli.ts';

export interface ToolAnswer {
  readonly text: string;
  readonly isError: boolean;
  readonly data: Record<string, never>;
}

/** Serves the folder `path`. */
export async function connect(
  folder: string,
  args: readonly string[] = [],
  { path = 'docs', env = {} } = {},
) {
  const client = new Client({ name: 'assistant', version: '1' });
  const transport = new StdioClientTransport({
    command: node,
    args: [main, 'mcp', path, ...args],
    cwd: folder,
    env: { ...cliEnvironment, TOKEN: 'hunter2-hunter2', ...env },
  });
  await client.connect(transport);
  onTestFinished(() => client.close());
  const call = async (name: string, given: Record<string, unknown> = {}): Promise<ToolAnswer> => {
    const answer = await client.callTool({ name, arguments: given });
    const [first] = answer.content;
    return {
      text: first?.type === 'text' ? first.text : '',
      isError: answer.isError ?? false,
      data: (answer.structuredContent ?? {}) as Record<string, never>,
    };
  };
  const start = async (page: string, more: Record<string, unknown> = {}) => {
    const { data } = await call('start_runbook', { page: `docs/${page}.md`, ...more });
    const run = data['run'];
    return {
      data,
      run: (step: string) => call('run_step', { run, step }),
      skip: (step: string) => call('skip_step', { run, step, reason: 'it looks fine' }),
      end: () => call('end_run', { run }),
    };
  };
  return { client, call, start };
}

export function requestOf({ data }: ToolAnswer): string {
  return String(data['command']).split(' ').at(-1) ?? '';
}

/** Resolves to what the person saw. */
export async function approve(
  folder: string,
  asked: ToolAnswer,
  target = 'local',
): Promise<string> {
  const argv = [node, main, 'approve', requestOf(asked)];
  const person = openTerminal(argv, { cwd: folder, env: cliEnvironment });
  if (asked.data['held_by']) {
    await person.waitFor('override what holds it: ');
    person.type('anyway\r');
  }
  await person.waitFor(asked.data['by_hand'] ? 'when it is done: ' : 'let it run once: ');
  person.type(`${target}\r`);
  await person.exit;
  return person.shown();
}
