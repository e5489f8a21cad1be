// Loads `runbook.config.ts`, the settings of a repository for all its runbooks.
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { isUserError, UserError } from '../../errors.ts';
import { importUrl } from '../../system/import-url.ts';
import { findRepository } from '../../system/repository.ts';
import { decodeUtf8 } from '../../system/utf-8.ts';
import type { RunbookConfig } from './runbook-config.ts';

export interface LoadedConfig {
  readonly config: RunbookConfig;
  /** Absolute path of the config file's folder; the working directory without a config file. */
  readonly folder: string;
  /** Absolute path. Absent: there is no config file. */
  readonly file?: string;
}

/** A folder may contain at most one of them. */
export const configFileNames = ['.ts', '.mts', '.js', '.mjs'].map(
  (extension) => `runbook.config${extension}`,
);

/**
 * `file` undefined: uses the config file in the working directory or its nearest parent, up to the root of the
 * repository (the folder with `.git`). Outside a repository only the working directory counts, so that no unrelated
 * code in a parent folder is run. `version`: a new value reloads the file in the same process.
 */
export async function loadConfig(
  file: string | undefined,
  cwd: string,
  version?: string,
): Promise<LoadedConfig> {
  const path = file === undefined ? findConfig(cwd) : resolve(cwd, file);
  if (path === undefined) return { config: {}, folder: cwd };
  if (file !== undefined && !existsSync(path))
    throw new UserError(
      `The config file \`${file}\` (\`--config\`) does not exist`,
      'give its path from the current folder, or leave out `--config` to use the nearest config',
    );
  const name = file ?? relative(cwd, path);
  const { runbookConfigSchema } = await import('./config-schema.ts');
  const read = runbookConfigSchema.safeParse(await importConfig(path, name, version));
  if (!read.success) {
    const { describeIssues } = await import('./config-issues.ts');
    throw new UserError(describeIssues(read.error.issues, name));
  }
  return { config: read.data, folder: dirname(path), file: path };
}

/** Absolute path; undefined if there is none. */
export function findConfig(cwd: string): string | undefined {
  for (const folder of searchedFolders(cwd)) {
    const found: string[] = [];
    for (const name of configFileNames) if (existsSync(join(folder, name))) found.push(name);
    const [first, second] = found;
    if (second !== undefined) {
      throw new UserError(
        `\`${folder}\` has two config files, \`${first}\` and \`${second}\``,
        'delete one, or choose one with `--config`',
      );
    }
    if (first !== undefined) return join(folder, first);
  }
  return undefined;
}

/** Every place where `findConfig` looks. */
export function configPaths(cwd: string): readonly string[] {
  return searchedFolders(cwd).flatMap((folder) =>
    configFileNames.map((name) => join(folder, name)),
  );
}

function searchedFolders(cwd: string): readonly string[] {
  const root = findRepository(cwd) ?? cwd;
  const folders = [cwd];
  for (let folder = cwd; folder !== root; folder = dirname(folder)) folders.push(dirname(folder));
  return folders;
}

async function importConfig(
  path: string,
  name: string,
  version: string | undefined,
): Promise<unknown> {
  const module = await importModule(path, name, version);
  if ('config' in module) return module['config'];
  throw new UserError(
    `\`${name}\` does not export \`config\`: write \`export const config = {…}\``,
    'default' in module
      ? 'the file has a default export: export the object as `config` instead'
      : undefined,
  );
}

async function importModule(
  path: string,
  name: string,
  version: string | undefined,
): Promise<Record<string, unknown>> {
  const url = pathToFileURL(path);
  if (version !== undefined) url.searchParams.set('version', version);
  try {
    // Node would replace what is not UTF-8, in paths and values too.
    decodeUtf8(readFileSync(path), name);
    return await importUrl(url);
  } catch (error) {
    if (isUserError(error)) throw error;
    const reason = error instanceof Error ? error.message : String(error);
    const { code } = error as NodeJS.ErrnoException;
    throw new UserError(
      `\`${name}\` could not be loaded: ${reason}`,
      code === 'ERR_UNKNOWN_FILE_EXTENSION'
        ? 'this build of Node cannot load TypeScript: use an official one, or write the config as `runbook.config.mjs`'
        : undefined,
      { cause: error },
    );
  }
}
