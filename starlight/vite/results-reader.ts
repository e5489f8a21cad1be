// The results of the tests for a site. The dev server has them judged again after a change of any file.
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { ownFile } from '../own-file.ts';
import type { ResultsSource } from './results-worker.ts';

export class ResultsReader {
  readonly #source: ResultsSource;
  #current: Promise<string> | undefined;
  #shown: string | undefined;

  constructor({ root, folder, configFolder, hasExamples, record }: ResultsSource) {
    this.#source = { root, folder, configFolder, hasExamples, record };
  }

  /** Resolves to the JSON for a page that is about to be shown. */
  async show(): Promise<string> {
    this.#shown = await this.#read();
    return this.#shown;
  }

  /** Begins to judge, so that Astro can render the pages meanwhile. `show` reports a failure. */
  prepare(): void {
    this.#read().catch(() => undefined);
  }

  forget(): void {
    this.#current = undefined;
  }

  /** Whether an open tab has other results than there are now. If they cannot be read, a reload shows why. */
  async haveChanged(): Promise<boolean> {
    const shown = this.#shown;
    return (await this.#read().catch(() => undefined)) !== shown;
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
