// Keeps the alerts of each accepted incident as a file until it is diagnosed, so that a crash loses none.
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { wallClockMs } from '../../run/timestamp.ts';
import type { Log } from './metrics.ts';
import { listEntries, nameEntry, openStateFolder } from './state.ts';

const savedSchema = z.object({
  format: z.literal(1),
  /** How many receivers have accepted or resumed it. */
  starts: z.int(),
  alerts: z
    .array(
      z.object({
        labels: z.record(z.string(), z.string()),
        isFiring: z.boolean(),
        startsAt: z.string(),
      }),
    )
    .readonly(),
});

export type SavedIncident = Omit<z.output<typeof savedSchema>, 'format'>;

export class Inbox {
  readonly #folder: string;
  readonly #log: Log;
  #serial = 0;

  constructor(state: string, log: Log) {
    this.#folder = openStateFolder(state, 'accepted');
    this.#log = log;
  }

  /** Returns the name of its file, or undefined if that could not be written. */
  save(incident: SavedIncident): string | undefined {
    this.#serial += 1;
    const name = nameEntry(wallClockMs(), this.#serial);
    const text = `${JSON.stringify({ format: 1, ...incident })}\n`;
    try {
      writeFileSync(join(this.#folder, name), text, { mode: 0o600, flush: true });
      return name;
    } catch (error) {
      this.#log('error', `${error}`);
      this.remove(name);
      return undefined;
    }
  }

  remove(name: string): void {
    try {
      rmSync(join(this.#folder, name), { force: true });
    } catch (error) {
      this.#log('error', `${error}`);
    }
  }

  /** Passes on what an earlier process has left. Each file goes only after `take` has had the chance to save it anew. */
  resume(take: (incident: SavedIncident) => void): void {
    for (const name of listEntries(this.#folder)) {
      const saved = this.#read(name);
      if (saved !== undefined) take(saved);
      this.remove(name);
    }
  }

  /** A file that was cut short belongs to a notification that got no answer, so its sender repeats it. */
  #read(name: string): SavedIncident | undefined {
    const file = join(this.#folder, name);
    try {
      return savedSchema.parse(JSON.parse(readFileSync(file, 'utf8')));
    } catch {
      this.#log('error', `${file}: it cannot be read`);
      return undefined;
    }
  }
}
