// Tries the errors by which `doctor` tells why a node does not start. A server that runs shows none of them, so its program
// checks broken files in a temporary folder.
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  type StartErrorName,
  startErrors,
  visibleText,
} from '../../../cluster/contract/functions.ts';
import { Failure } from '../../cli/failure.ts';
import { type ProcessResult, runProgram } from '../../cli/run-program.ts';
import type { ConformanceFinding } from './finding.ts';

export type TriedErrors = ReadonlyMap<string, ConformanceFinding>;

const timeoutMs = 20_000;

/** Tries those that need neither privileges, nor a certificate, nor the format of the program's log. */
export async function tryStartErrors(program: string): Promise<TriedErrors> {
  const folder = await mkdtemp(join(tmpdir(), 'engram-conformance-'));
  const quotePath = (name: string): string => JSON.stringify(join(folder, name));
  const check = async (tables: string, ...options: readonly string[]): Promise<ProcessResult> => {
    const config = join(folder, 'engram.toml');
    await writeFile(
      config,
      `[persistence]\ndata_root = ${quotePath('data')}\n[server]\nhttp_bind = "127.0.0.1:0"\n${tables}\n`,
    );
    // These would override the file, and might name the files of a real node.
    const variables = Object.entries(process.env).filter(([name]) => !name.startsWith('ENGRAM_'));
    const words = [program, 'config', 'check', '--config', config, ...options];
    return await runProgram(words, Object.fromEntries(variables), timeoutMs);
  };
  const secret = (name: string): string => `[security]\ncluster_secret_file = ${quotePath(name)}`;
  const broken: readonly (readonly [StartErrorName, string, ...string[]])[] = [
    ['secretUnreadable', secret('absent'), '--no-host'],
    ['secretTooShort', secret('junk'), '--no-host'],
    [
      'certificateUnusable',
      `[server.tls]\ncert_file = ${quotePath('junk')}\nkey_file = ${quotePath('junk')}`,
      '--no-host',
    ],
    ['identityDamaged', ''],
  ];
  try {
    await mkdir(join(folder, 'data'));
    const control = await check('', '--no-host');
    if (control.code !== 0)
      throw new Failure(
        'could-not',
        `\`${program} config check --no-host\` does not accept a valid configuration`,
        {
          details: [describeEnd(control)],
          hint: "give --program the path of the server's program, or leave it out to check only the API",
        },
      );
    for (const name of ['junk', 'data/node.json'])
      await writeFile(join(folder, name), 'junk', { mode: 0o600 });
    const tried = new Map<string, ConformanceFinding>();
    for (const [name, ...trial] of broken) tried.set(name, judgeError(name, await check(...trial)));
    return tried;
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

function judgeError(name: StartErrorName, ran: ProcessResult): ConformanceFinding {
  if (ran.code === null) return { state: 'unknown', detail: describeEnd(ran) };
  if (ran.code === 0) return { state: 'missing', detail: 'the check passed' };
  const { pattern } = startErrors[name];
  return ran.code === 1 && pattern.test(/^engram: (.*)/m.exec(ran.err)?.[1] ?? '')
    ? { state: 'ok', detail: '' }
    : {
        state: 'wrong-shape',
        detail: `${describeEnd(ran)}; expected 1, and ${pattern} after \`engram: \``,
      };
}

function describeEnd({ code, err }: ProcessResult): string {
  if (code === null) return `killed, or no answer within ${timeoutMs / 1_000} s`;
  return `exit code ${code} with "${visibleText(err.split('\n', 1).join('').slice(0, 200))}"`;
}
