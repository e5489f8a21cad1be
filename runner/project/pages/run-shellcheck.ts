// Runs ShellCheck on many steps at once.
import { existsSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import * as z from 'zod';
import { UserError } from '../../errors.ts';
import type { Runbook, Step } from '../../model/runbook.ts';
import {
  excludedCodes,
  listShellSteps,
  type ShellCheckComment,
  type ShellCheckComments,
} from '../../page/check/rules/shellcheck.ts';
import { buildId } from '../../system/build-id.ts';
import type { Io } from '../../system/io.ts';
import { openPageCache } from './page-cache.ts';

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

/** The comments on each shell step of a page, in the order of the steps. */
type PageComments = readonly (readonly ShellCheckComment[])[];

/** Checks the pages whose steps have changed since the last time. Returns undefined if ShellCheck is not installed. */
export async function runShellCheck(
  pages: readonly Runbook[],
  env: Io['env'],
): Promise<ShellCheckComments | undefined> {
  const version = await callShellCheck(['--version'], tmpdir(), env);
  if (version === undefined) return undefined;
  const cache = openPageCache<PageComments>({ env, buildId });
  const options = [version.stdout, env['SHELLCHECK_OPTS']];
  const entries = pages.map((page) => {
    const steps = listShellSteps(page);
    const key = { path: page.file, absolute: resolve(page.file), options };
    const text = JSON.stringify(steps.map(({ code }) => code));
    return { steps, key, text, cached: steps.length > 0 ? cache?.find(key, text) : [] };
  });
  const unchecked = entries.flatMap(({ steps, cached }) => (cached ? [] : steps));
  const found = await checkScripts([...new Set(unchecked.map(({ code }) => code))], env);
  const byStep = new Map<Step, readonly ShellCheckComment[]>();
  for (const { steps, key, text, cached } of entries) {
    const comments = cached ?? steps.map(({ code }) => found.get(code) ?? []);
    if (cached === undefined) cache?.keep(key, text, comments);
    for (const [at, step] of steps.entries()) byStep.set(step, comments[at] ?? []);
  }
  return byStep;
}

async function checkScripts(codes: readonly string[], env: Io['env']) {
  const found = new Map(codes.map((code): [string, ShellCheckComment[]] => [code, []]));
  using folder = mkdtempDisposableSync(join(tmpdir(), 'shellcheck-steps-'));
  for (let from = 0; from < codes.length; from += stepsPerProcess) {
    const batch = codes.slice(from, from + stepsPerProcess);
    for (const [at, code] of batch.entries())
      writeFileSync(join(folder.path, `${at}`), `${code}\n`);
    for (const comment of await checkFiles(Object.keys(batch), folder.path, env))
      found.get(batch[Number(comment.file)] ?? '')?.push(comment);
  }
  return found;
}

async function checkFiles(files: readonly string[], cwd: string, env: Io['env']) {
  const options = [
    '--norc',
    '--shell=bash',
    '--format=json1',
    '--severity=info',
    `--exclude=${excludedCodes.join(',')}`,
  ];
  const result = await callShellCheck([...options, ...files], cwd, env);
  try {
    if (result?.exitCode !== 0 && result?.exitCode !== 1) throw result;
    return answer.parse(JSON.parse(result.stdout)).comments;
  } catch (cause) {
    const why =
      result?.stderr?.split('\n')[0] || (result?.code ?? result?.signal ?? 'unexpected output');
    throw new UserError(
      `ShellCheck has failed: ${why}`,
      'install version 0.7 or later, or set `check/shellcheck` to `off` under `rules` in the config',
      { cause },
    );
  }
}

/** Returns undefined if it is not installed. */
async function callShellCheck(args: readonly string[], cwd: string, env: Io['env']) {
  const result = await execa('shellcheck', args, {
    cwd,
    env,
    extendEnv: false,
    stdin: 'ignore',
    reject: false,
    timeout: limitMs,
  });
  // The search for a missing program ends with EACCES if PATH has a folder that the user may not enter, as after `su`.
  const isInPath = env['PATH']?.split(':').some((folder) => existsSync(join(folder, 'shellcheck')));
  return result.code === 'ENOENT' || (result.code === 'EACCES' && !isInPath) ? undefined : result;
}
