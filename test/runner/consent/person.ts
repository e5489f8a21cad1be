// The command line in this process, with a person at its terminal who answers as the model says. Shells are real.
import { cli } from '../../../runner/cli/cli.ts';
import type { Terminal } from '../../../runner/system/terminal.ts';
import { cliEnvironment } from '../cli/run-cli.ts';
import type { World } from './model.ts';

/** `reply` gets the prompt and everything that was printed before it; undefined quits. */
export async function atTerminal(
  cwd: string,
  args: readonly string[],
  reply: (prompt: string, screen: string) => string | undefined,
  env: Readonly<Record<string, string>> = {},
): Promise<string> {
  let screen = '';
  const write = async (text: string): Promise<void> => {
    screen += text;
  };
  const terminal: Terminal = {
    columns: 200,
    rows: 50,
    print: write,
    async ask(prompt) {
      const text = reply(prompt, screen);
      await write(`${prompt}${text ?? '^D'}\n`);
      return text === undefined ? { kind: 'quit' } : { kind: 'text', text };
    },
    duringWork: (work) => work(),
  };
  const output = { write, isTerminal: true, columns: 200 };
  const exitCode = await cli(args, {
    stdin: {
      isTerminal: true,
      readLine: async () => reply('', screen),
      openTerminal: async () => terminal,
    },
    stdout: output,
    stderr: output,
    cwd,
    env: { ...cliEnvironment, NO_COLOR: '1', TERM: 'dumb', ...env },
    signal: new AbortController().signal,
  });
  if (exitCode === 70) throw new Error(screen);
  return screen;
}

/** Insists where the model says yes: types every word that could run the step, whether it is offered or not. */
export function guidedPerson({ steps, confirms, quitsAt }: World) {
  let prompts = 0;
  const tried = new Map<string, number>();
  return (prompt: string, screen: string): string | undefined => {
    if (prompt.includes('to begin')) return confirms ? 'live' : 'no';
    if (prompt.startsWith('Reason')) return 'not now';
    prompts += 1;
    if (quitsAt.includes(prompts) || prompts > 100) return undefined;
    if (/go.on/.test(prompt)) return 's';
    const id = [...screen.matchAll(/Step \d+ of \d+ {2}(s\d+)/g)].at(-1)?.[1] ?? '';
    const attempt = tried.get(id) ?? 0;
    tried.set(id, attempt + 1);
    const isWilling = steps.find((step) => step.id === id)?.answer === 'yes';
    // Enter runs only what needs no consent, so the unwilling try it too.
    return (isWilling ? ['', 'y', id, 'anyway', 'y', id] : [''])[attempt] ?? 's';
  };
}

/** The same, with shells that begin in the folder. The tests of a file run one at a time, in their own process. */
export const inFolder: typeof atTerminal = async (cwd, ...rest) => {
  const before = process.cwd();
  process.chdir(cwd);
  return await atTerminal(cwd, ...rest).finally(() => process.chdir(before));
};
