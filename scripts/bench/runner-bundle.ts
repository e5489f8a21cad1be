// The runner as users have it: the command of the installed package, with its own cache.
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { execa } from 'execa';
import packageFacts from '../../package.json' with { type: 'json' };

const root = resolve(import.meta.dirname, '../..');

/** The Node that runs it. `BENCH_NODE`: the path of another one. */
export const node = process.env['BENCH_NODE'] ?? process.execPath;

export interface BundledRunner {
  /** Folder for temporary files. */
  readonly folder: string;
  /** Command line for `runbook …`. */
  readonly command: (...args: readonly string[]) => readonly string[];
  /** Environment with a cache for this benchmark only; `off`: no cache. */
  readonly env: (cache: 'warm' | 'off') => Record<string, string>;
}

export async function withBundledRunner(
  use: (runner: BundledRunner) => Promise<void>,
): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), 'runbooks-bench-'));
  try {
    await install(folder);
    await use({
      folder,
      command: (...args) => [join(folder, 'node_modules/.bin/runbook'), ...args],
      env: (cache) => ({
        XDG_CACHE_HOME: join(folder, 'cache'),
        NODE_COMPILE_CACHE: join(folder, 'compile-cache'),
        RUNBOOK_CACHE: cache === 'off' ? 'off' : 'on',
        NO_COLOR: '1',
        PATH: `${dirname(node)}:${process.env['PATH']}`,
      }),
    });
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

async function install(folder: string): Promise<void> {
  await execa('npm', ['pack', '--silent', '--pack-destination', folder], { cwd: root });
  await writeFile(join(folder, 'package.json'), '{ "private": true }\n');
  const { name, version } = packageFacts;
  await execa('npm', ['install', '--offline', `./${name}-${version}.tgz`], { cwd: folder });
}
