// The results of the tests for a site. The dev server has them judged again after a change of any file.
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { ownFile } from '../own-file.ts';
import type { ResultsSource } from './results-worker.ts';

export class ResultsReader {
  readonly #source: ResultsSource;
  #current: Promise<string> | undefined;
  /** What the tabs have got since they were last reloaded. Undefined stands for an error page. */
  readonly #shown = new Set<string | undefined>();

  constructor({ root, folder, configFolder, hasExamples, record }: ResultsSource) {
    this.#source = { root, folder, configFolder, hasExamples, record };
  }

  /** Resolves to the JSON for a page that is about to be shown. */
  async show(): Promise<string> {
    const results = this.#read();
    this.#shown.add(await results.catch(() => undefined));
    return results;
  }

  /** Begins to judge, so that Astro can render the pages meanwhile. `show` reports a failure. */
  prepare(): void {
    this.#read().catch(() => undefined);
  }

  forget(): void {
    this.#current = undefined;
  }

  forgetShown(): void {
    this.#shown.clear();
  }

  /** Whether an open tab has other results than there are now. If they cannot be read, a reload shows why. */
  async haveChanged(): Promise<boolean> {
    const current = await this.#read().catch(() => undefined);
    return this.#shown.values().some((shown) => shown !== current);
  }

  #read(): Promise<string> {
    this.#current ??= this.#judge();
    return this.#current;
  }

  async #judge(): Promise<string> {
    const worker = new Worker(ownFile('vite/results-worker.ts'), { workerData: this.#source });
    try {
      const [json] = await once(worker, 'message');
      return json;
    } finally {
      void worker.terminate();
    }
  }
}
