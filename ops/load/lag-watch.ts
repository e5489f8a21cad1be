// Polls the longest replication lag of the cluster while the load runs.
import { get } from '../client/node-api.ts';

const pollIntervalMs = 1_000;

export class LagWatch {
  readonly #urls: readonly string[];
  readonly #onLag: (seconds: number) => void;
  #timer: NodeJS.Timeout | undefined;
  #turn = 0;
  #asking = false;

  constructor(urls: readonly string[], onLag: (seconds: number) => void) {
    this.#urls = urls;
    this.#onLag = onLag;
  }

  start(): void {
    this.#timer = setInterval(() => void this.#look(), pollIntervalMs);
  }

  stop(): void {
    clearInterval(this.#timer);
  }

  /** Queries the nodes in turn, one request at a time. A node that does not answer leaves a gap. */
  async #look(): Promise<void> {
    const url = this.#urls[this.#turn % this.#urls.length];
    if (url === undefined || this.#asking) return;
    this.#turn += 1;
    this.#asking = true;
    const rows = await get(url, '/api/v1/cluster/replication/lag').catch(() => undefined);
    this.#asking = false;
    if (rows === undefined) return;
    const known = rows.filter(({ unanswered }) => !unanswered);
    this.#onLag(Math.max(0, ...known.map(({ lag_seconds }) => lag_seconds)));
  }
}
