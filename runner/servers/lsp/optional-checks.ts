// Adds the checks that the config has turned on to a page in the editor.

import { isHostTrouble, isUserError } from '../../errors.ts';
import type { RunbookConfig } from '../../project/config/runbook-config.ts';
import { runOptionalChecks } from '../../project/pages/optional-checks.ts';
import type { Io } from '../../system/io.ts';
import type { ReadPage } from './page-reader.ts';

export class OptionalChecks {
  readonly #env: Io['env'];
  readonly #notify: (message: string) => unknown;
  #hasNotified = false;
  #last: Promise<unknown> = Promise.resolve();

  constructor(env: Io['env'], notify: (message: string) => unknown) {
    this.#env = env;
    this.#notify = notify;
  }

  /** One text at a time and none that is outdated, so that typing does not start a ShellCheck for each key. */
  add(
    page: ReadPage,
    text: string,
    config: RunbookConfig,
    isCurrent: () => boolean,
  ): Promise<ReadPage> {
    const checked = this.#last.then(() => (isCurrent() ? this.#check(page, text, config) : page));
    this.#last = Promise.allSettled([checked]);
    return checked;
  }

  async #check(page: ReadPage, text: string, config: RunbookConfig): Promise<ReadPage> {
    const loaded = { pages: [page], sources: new Map([[page.runbook.file, text]]) };
    try {
      const found = await runOptionalChecks(loaded, config, this.#env, (message) => {
        if (!this.#hasNotified) this.#notify(message);
        this.#hasNotified = true;
      });
      return { ...page, diagnostics: [...page.diagnostics, ...found] };
    } catch (error) {
      if (!isUserError(error) && !isHostTrouble(error)) throw error;
      return { ...page, obstacles: [...page.obstacles, error.message] };
    }
  }
}
