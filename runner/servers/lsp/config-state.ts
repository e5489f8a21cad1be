// The config of an editor's workspace, which may be changed, broken, repaired, created and deleted while it is open.
import { statSync, watchFile } from 'node:fs';
import { isUserError } from '../../errors.ts';
import { configPaths, loadConfig } from '../../project/config/config.ts';
import type { RunbookConfig } from '../../project/config/runbook-config.ts';

export interface CurrentConfig {
  /** Empty if there is a problem. */
  readonly config: RunbookConfig;
  /** Of the config file. */
  readonly folder?: string;
  /** Why it cannot be loaded. */
  readonly problem?: string;
}

/** Milliseconds. */
const pollMs = 500;

export class ConfigState {
  readonly #root: string;
  #last: { readonly version: string; readonly loaded: Promise<CurrentConfig> } | undefined;

  constructor(root: string) {
    this.#root = root;
  }

  /** The same object as long as no config file has changed. */
  current(): Promise<CurrentConfig> {
    const version = configPaths(this.#root).map(versionOf).join();
    if (this.#last?.version !== version) this.#last = { version, loaded: this.#load(version) };
    return this.#last.loaded;
  }

  /** Polls, because editors replace a file when they save it, and not all of them tell. */
  watch(onChange: () => void): void {
    for (const path of configPaths(this.#root))
      watchFile(path, { interval: pollMs, persistent: false }, onChange);
  }

  async #load(version: string): Promise<CurrentConfig> {
    try {
      return await loadConfig(undefined, this.#root, version);
    } catch (error) {
      if (!isUserError(error)) throw error;
      return { config: {}, problem: [error.message, error.hint].filter(Boolean).join('\n') };
    }
  }
}

function versionOf(path: string): string {
  const found = statSync(path, { throwIfNoEntry: false });
  return found === undefined ? '' : `${found.ino}-${found.size}-${found.ctimeMs}`;
}
