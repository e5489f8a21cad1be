// What `init --nightly` writes: a workflow that checks the pages of an existing project on a target.
import { existsSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { UserError } from '../../errors.ts';
import { type LoadedConfig, loadConfig } from '../../project/config/config.ts';
import { resolveTarget } from '../../project/config/targets.ts';
import type { Io } from '../../system/io.ts';
import { restoreResults, saveResults } from './first-site.ts';
import { findPackageCommands } from './package-commands.ts';
import { nameProgram, quoted } from './scaffold.ts';

export async function scaffoldNightlyCheck(folder: string, target: string, { cwd, env }: Io) {
  const settings = await loadConfig(undefined, cwd);
  if (resolveTarget(target, settings.config) === undefined)
    throw new UserError('`--nightly` needs a target from the config, because `local` is for tests');
  const pages = findPages(folder, settings, cwd).map(quoted).join(' ');
  const words = `run ${pages} --target ${target} --read-only`;
  const path = `.github/workflows/check-${target}.yml`;
  return {
    files: [{ path, text: formatWorkflow(target, words, findPackageCommands(cwd).install) }],
    kept: [],
    notes: [
      `give the job a way into \`${target}\` and the pages' tools, with an account that may only read`,
    ],
    next: [{ command: `${nameProgram(env)} ${words}`, what: 'runs the same check here' }],
  };
}

/** The config says where the pages are, unless the caller names another folder than the default one. */
function findPages(
  given: string,
  { config, folder }: LoadedConfig,
  cwd: string,
): readonly string[] {
  const configured = config.site ? [config.site.folder] : config.pages;
  if (given === 'docs' && configured !== undefined)
    return configured.map((each) => relative(cwd, resolve(folder, each)) || '.');
  if (existsSync(resolve(cwd, given))) return [given];
  throw new UserError(
    `\`${given}\` does not exist`,
    'name the folder of your pages: `runbook init FOLDER --nightly TARGET`',
  );
}

function formatWorkflow(target: string, words: string, install: string): string {
  return `# Runs the read-only steps of all pages on ${target}. It changes nothing there.
name: Check on ${target}
on:
  schedule: [{ cron: '17 2 * * *' }]
  workflow_dispatch:
permissions: { contents: read }
# The workflow Runbooks has the same group and the same cache, so its next run publishes the result.
concurrency: runbooks-\${{ github.ref }}
jobs:
  check:
    # Choose a runner that can reach ${target}.
    runs-on: ubuntu-24.04
    timeout-minutes: 50
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: { node-version: 26 }
${restoreResults}      - run: |
          ${install}
      # Install the pages' tools here, and log in with an account that may only read.
      # The log shows what a failed step has printed, so keep it as private as ${target} is.
      - run: |
          npx --no runbook ${words}
${saveResults}`;
}
