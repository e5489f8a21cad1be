// Runs ShellCheck on many steps at once.
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import * as z from 'zod';
import { UserError } from '../../errors.ts';
import type { Step } from '../../model/runbook.ts';
import {
  excludedCodes,
  type ShellCheckComment,
  type ShellCheckComments,
} from '../../page/check/rules/shellcheck.ts';
import type { Io } from '../../system/io.ts';

const answer = z.object({
  comments: z.array(
    z.object({
      file: z.string(),
      line: z.int(),
      column: z.int(),
      endLine: z.int(),
      endColumn: z.int(),
      code: z.int(),
      message: z.string(),
    }),
  ),
});

/** Keeps the command line and ShellCheck's memory small. */
const stepsPerProcess = 2000;
const limitMs = 600_000;

/** Undefined if it is not installed. */
export async function runShellCheck(
  steps: readonly Step[],
  env: Io['env'],
): Promise<ShellCheckComments | undefined> {
  const codes = [...new Set(steps.map(({ code }) => code))];
  const found = new Map(codes.map((code): [string, ShellCheckComment[]] => [code, []]));
  const folder = mkdtempSync(join(tmpdir(), 'shellcheck-steps-'));
  try {
    for (let from = 0; from < codes.length; from += stepsPerProcess) {
      const batch = codes.slice(from, from + stepsPerProcess);
      for (const [at, code] of batch.entries()) writeFileSync(join(folder, `${at}`), `${code}\n`);
      const comments = await checkFiles(Object.keys(batch), folder, env);
      if (comments === undefined) return undefined;
      for (const comment of comments) found.get(batch[Number(comment.file)] ?? '')?.push(comment);
    }
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
  return new Map(steps.map((step) => [step, found.get(step.code) ?? []]));
}

async function checkFiles(files: readonly string[], cwd: string, env: Io['env']) {
  const options = [
    '--norc',
    '--shell=bash',
    '--format=json1',
    '--severity=info',
    `--exclude=${excludedCodes.join(',')}`,
  ];
  const result = await execa('shellcheck', [...options, ...files], {
    cwd,
    env,
    extendEnv: false,
    stdin: 'ignore',
    reject: false,
    timeout: limitMs,
  });
  // The search for a missing program ends with EACCES if PATH has a folder that the user may not enter, as after `su`.
  const isInPath = env['PATH']?.split(':').some((folder) => existsSync(join(folder, 'shellcheck')));
  if (result.code === 'ENOENT' || (result.code === 'EACCES' && !isInPath)) return undefined;
  try {
    if (result.exitCode !== 0 && result.exitCode !== 1) throw result;
    return answer.parse(JSON.parse(result.stdout)).comments;
  } catch (cause) {
    const why =
      result.stderr?.split('\n')[0] || (result.code ?? result.signal ?? 'unexpected output');
    throw new UserError(
      `ShellCheck has failed: ${why}`,
      'install version 0.7 or later, or set `check/shellcheck` to `off` under `rules` in the config',
      { cause },
    );
  }
}
