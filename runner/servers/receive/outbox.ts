// Posts messages in order. Each is a file until it is delivered, so that it survives a restart.

import { mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import * as z from 'zod';
import { formatTime } from '../../results/report/format-time.ts';
import { type Format, formatRequest } from '../../system/chat/chats.ts';
import { postMessage, type Webhook } from '../../system/chat/post.ts';
import { type Body, formatMessage, type Message } from './message.ts';
import type { Log, Metrics } from './metrics.ts';
import { listEntries, nameEntry, openStateFolder } from './state.ts';

export interface OutboxSettings {
  readonly webhook: Webhook;
  readonly format: Format;
  readonly folder: string;
  readonly log: Log;
}

const storedSchema = z.object({
  format: z.literal(1),
  at: z.number(),
  body: z.looseObject({ text: z.string() }),
});

interface Entry {
  readonly name: string;
  readonly at: number;
  readonly body: Body;
}

/** Later, its command may no longer be the right one. */
const staleMs = 60 * 60_000;
const mostWaiting = 200;
const mostUndelivered = 1_000;

export class Outbox {
  readonly #settings: OutboxSettings;
  readonly #metrics: Metrics;
  readonly #waiting: string;
  readonly #undelivered: string;
  readonly #queue: Entry[] = [];
  readonly #closing = new AbortController();
  #sending: Promise<void> = Promise.resolve();
  #serial = 0;

  constructor(settings: OutboxSettings, metrics: Metrics) {
    this.#settings = settings;
    this.#metrics = metrics;
    this.#waiting = openStateFolder(settings.folder, 'waiting');
    this.#undelivered = openStateFolder(settings.folder, 'undelivered');
  }

  /** Posts what an earlier process has left. */
  resume(): void {
    for (const name of listEntries(this.#waiting)) {
      try {
        this.#enqueue({
          name,
          ...storedSchema.parse(JSON.parse(readFileSync(join(this.#waiting, name), 'utf8'))),
        });
      } catch {
        this.#giveUp(name, 'its file cannot be read');
      }
    }
  }

  add(message: Message): void {
    const stored = {
      format: 1,
      at: Date.now(),
      body: formatMessage(message, this.#settings.format),
    };
    this.#serial += 1;
    const name = nameEntry(stored.at, this.#serial);
    this.#useDisk(() =>
      writeFileSync(join(this.#waiting, name), `${JSON.stringify(stored)}\n`, {
        mode: 0o600,
        flush: true,
      }),
    );
    this.#enqueue({ name, ...stored });
  }

  measure(): void {
    this.#metrics.waiting.set(this.#queue.length);
    this.#useDisk(() => this.#metrics.undelivered.set(listEntries(this.#undelivered).length));
  }

  /** Goes on until an attempt fails. */
  async close(): Promise<void> {
    this.#closing.abort();
    await this.#sending;
  }

  #enqueue(entry: Entry): void {
    if (this.#queue.push(entry) === 1) this.#sending = this.#sendAll();
    // The first one may be on its way.
    for (const { name } of this.#queue.splice(1, this.#queue.length - mostWaiting))
      this.#giveUp(name, 'too many are waiting');
  }

  async #sendAll(): Promise<void> {
    while (this.#queue[0] && (await this.#send(this.#queue[0]))) this.#queue.shift();
  }

  /** False if it is left for the next start. */
  async #send({ name, at, body }: Entry): Promise<boolean> {
    const { webhook, format, log } = this.#settings;
    const { signal } = this.#closing;
    let reason = 'it is an hour old';
    for (
      let backoffMs = 1_000;
      Date.now() - at < staleMs;
      backoffMs = Math.min(2 * backoffMs, 30_000)
    ) {
      const minutes = Math.floor((Date.now() - at) / 60_000);
      const note = minutes > 0 ? `Delayed by ${minutes} min: check that this is still true.\n` : '';
      const failure = await postMessage(
        webhook,
        formatRequest({ ...body, text: note + body.text }, format),
      );
      if (failure === undefined) {
        this.#useDisk(() => rmSync(join(this.#waiting, name), { force: true }));
        this.#metrics.countPost('delivered');
        log('posted', name);
        return true;
      }
      ({ reason } = failure);
      if (failure.isFinal) break;
      const waitMs = Math.min(Math.max(backoffMs, failure.waitMs), staleMs);
      this.#metrics.countPost('retry');
      log('retry', `${name}: ${reason}, again in ${formatTime(waitMs)}`);
      if (!(await pause(waitMs, true, { signal }).catch(() => false))) return false;
    }
    this.#giveUp(name, reason);
    return true;
  }

  #giveUp(name: string, reason: string): void {
    this.#metrics.countPost('given_up');
    this.#settings.log('undelivered', `${join(this.#undelivered, name)}: ${reason}`);
    this.#useDisk(() => {
      mkdirSync(this.#undelivered, { recursive: true, mode: 0o700 });
      renameSync(join(this.#waiting, name), join(this.#undelivered, name));
      for (const old of listEntries(this.#undelivered).slice(0, -mostUndelivered))
        rmSync(join(this.#undelivered, old));
    });
  }

  /** A full disk may be the very incident, and must not stop its message. */
  #useDisk(work: () => void): void {
    try {
      work();
    } catch (error) {
      this.#settings.log('error', `${error}`);
    }
  }
}
