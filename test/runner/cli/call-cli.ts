// The command line in the test's own process, which saves the start of Node and of the runner. Shells are real.
import { registerHooks } from 'node:module';
import { tmpdir } from 'node:os';
import { pathToFileURL } from 'node:url';
import type { Input, Output } from '../../../runner/system/io.ts';
import { replaceSurroundings } from '../../support/surroundings.ts';

const noInput: Input = {
  isTerminal: false,
  readLine: async () => undefined,
  openTerminal: () => Promise.reject(new Error('A command without a terminal has opened one')),
};

let calls = 0;
let isBusy = false;

/** A process has one working directory, so it can serve only one call at a time. */
export function canCallCli(): boolean {
  return !isBusy;
}

export async function callCli(
  cwd: string,
  args: readonly string[],
  env: Readonly<Record<string, string>>,
) {
  const hooks = importAnew(tmpdir());
  const restore = replaceSurroundings(cwd, env);
  isBusy = true;
  try {
    const { cli } = await import('../../../runner/cli/cli.ts');
    const [stdout, stderr]: [string[], string[]] = [[], []];
    const exitCode = await cli(args, {
      stdin: noInput,
      stdout: collectInto(stdout),
      stderr: collectInto(stderr),
      cwd: process.cwd(),
      env: process.env,
      signal: new AbortController().signal,
    });
    return { exitCode, stdout: stdout.join(''), stderr: stderr.join('') };
  } finally {
    isBusy = false;
    restore();
    hooks.deregister();
  }
}

function collectInto(texts: string[]): Output {
  return { write: async (text) => void texts.push(text), isTerminal: false, columns: 80 };
}

/** Node loads a module only once, but each call must see the config in that folder, and its imports, as they are now. */
function importAnew(folder: string) {
  calls += 1;
  const prefix = `${pathToFileURL(folder).href}/`;
  return registerHooks({
    resolve(specifier, context, nextResolve) {
      const resolved = nextResolve(specifier, context);
      if (!resolved.url.startsWith(prefix)) return resolved;
      const url = new URL(resolved.url);
      url.searchParams.set('call', `${calls}`);
      return { ...resolved, url: url.href };
    },
  });
}
