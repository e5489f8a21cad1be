// The real command line as a user calls it, in a folder of its own.
import { readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { execa, type Options } from 'execa';
import { callCli, canCallCli } from './call-cli.ts';

const root = resolve(import.meta.dirname, '../../..');
export const node = process.execPath;
/** What the program is made of. */
export const sources = join(root, 'runner/cli/main.ts');
/** Made before the tests by `support/bundle-runner.ts`. */
export const main = join(root, 'node_modules/.cache/runbook/bin/runbook.cjs');

/** Nothing of the terminal or the CI that the tests run in. */
export const cliEnvironment: Readonly<Record<string, string>> = {
  PATH: process.env['PATH'] ?? '',
  HOME: process.env['HOME'] ?? '/',
  // Each test file has another temporary folder.
  get TMPDIR() {
    return tmpdir();
  },
  get XDG_STATE_HOME() {
    return join(tmpdir(), 'state');
  },
  // Many tests have a page and a target of the same names, and each has its own folder.
  RUNBOOK_LOCKS: '.runbook/locks',
};

export interface CliResult {
  readonly exitCode: number | undefined;
  readonly stdout: string;
  readonly stderr: string;
}

export function startCli(cwd: string, args: readonly string[], options: Options = {}) {
  return execa(node, [main, ...args], {
    reject: false,
    extendEnv: false,
    cwd,
    stripFinalNewline: false,
    ...options,
    env: { ...cliEnvironment, ...options.env },
  });
}

/** These commands read the streams of their process, or run until it gets a signal. */
const lastingCommands = ['approve', 'drill', 'guide', 'lsp', 'mcp', 'receive', 'train', 'watch'];

/** A kept fixture outlives its process, and only the entry point knows the version. */
const lastingOptions = /^--(?:keep|version)(?:=|$)/;

/** Runs a command to its end. It gets a process of its own only if it needs one. */
export function runCli(
  cwd: string,
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
): Promise<CliResult> {
  const needsProcess =
    lastingCommands.includes(args[0] ?? '') || args.some((word) => lastingOptions.test(word));
  return needsProcess || !canCallCli()
    ? spawnCli(cwd, args, env)
    : callCli(cwd, args, { ...cliEnvironment, ...env });
}

/** Runs a command to its end in the bundled program, for a test that is about the process or the bundle. */
export async function spawnCli(
  cwd: string,
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
): Promise<CliResult> {
  const { exitCode, stdout, stderr } = await startCli(cwd, args, { env });
  return { exitCode, stdout: String(stdout), stderr: String(stderr) };
}

/** A page with `facts` and `body`; no template, so that pages stay short. */
export function page(body: string, facts = ''): string {
  return `---
title: Rotate the keys
runbook:
  risk: low
  duration: 5m
  prerequisites: []
  rollback: Put the old key back.
${facts}---

${body}`;
}

/** `export const config` that asks for no section. */
export const noTemplate = 'export const config = { template: [], local: true };\n';

export function readIfThere(path: string): string | undefined {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return undefined;
  }
}
