// Keeps the values of a run's undos that its journal must not have, and that nobody could type again. They are in a file
// outside the project, which only its owner can read. The journal has a random id for each.
import { createHash } from 'node:crypto';
import { appendFileSync, existsSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, isAbsolute, join } from 'node:path';
import * as z from 'zod/mini';
import { HostTrouble } from '../../../errors.ts';
import type { Io } from '../../../system/io.ts';
import { randomWord } from '../../../system/random-word.ts';
import { createFolder } from '../../../system/sudo-owner.ts';
import type { Start } from '../../log/entries.ts';
import { splitJournal } from '../../log/journal.ts';
import { syncFolder } from './file.ts';

export const keptDays = 30;
const keptMs = keptDays * 24 * 60 * 60_000;

const lineSchema = z.object({
  id: z.string(),
  value: z.string(),
  /** The parts of the value that the run has masked. A later process could not tell all of them by itself. */
  secrets: z.array(z.string()),
});

export type PrivateValue = z.infer<typeof lineSchema>;

export class PrivateValues {
  readonly path: string;
  #known: PrivateValue[] | undefined;

  /** The first line of a journal names the file, so the journal may be moved. */
  constructor({ at, witness }: Start, env: Io['env']) {
    const run = JSON.stringify([at, witness.host, witness.pid]);
    const name = createHash('sha256').update(run).digest('hex').slice(0, 16);
    this.path = join(findPrivateFolder('undo', env), `${name}.jsonl`);
  }

  /** Returns the id of the value, which is on the disk by then. */
  save(value: string, secrets: readonly string[]): string {
    const known = this.list();
    const same = known.find((each) => each.value === value);
    if (same !== undefined) return same.id;
    const line = { id: randomWord(), value, secrets: [...secrets] };
    try {
      createFolder(dirname(this.path), 0o700);
      // The line break comes first, because a killed process may have left half a line.
      appendFileSync(this.path, `\n${JSON.stringify(line)}`, { mode: 0o600, flush: true });
      syncFolder(dirname(this.path));
    } catch (error) {
      throw new HostTrouble(`Cannot save a value for an undo in \`${this.path}\``, error);
    }
    known.push(line);
    return line.id;
  }

  find(id: string): string | undefined {
    return this.list().find((each) => each.id === id)?.value;
  }

  /** Returns nothing if the file has expired, or if another account or computer has it. */
  list(): PrivateValue[] {
    this.#known ??= readValues(this.path);
    return this.#known;
  }

  remove(): void {
    if (this.list().length > 0) rmSync(this.path, { force: true });
    this.#known = [];
  }
}

/** Removes those private files that have expired, and whose names begin like this. */
export function removeExpiredFiles(folder: string, prefix = ''): void {
  try {
    const paths = readdirSync(folder)
      .filter((name) => name.startsWith(prefix))
      .map((name) => join(folder, name));
    for (const path of paths.filter(hasExpired)) rmSync(path, { force: true });
  } catch (error) {
    // An account without such a folder, or without access to it, has saved nothing there.
    if ((error as NodeJS.ErrnoException).code === undefined) throw error;
  }
}

/** The XDG specification says to ignore a relative path. */
export function findPrivateFolder(kind: 'undo' | 'hand-over', env: Io['env']): string {
  const given = env['XDG_STATE_HOME'] ?? '';
  const state = isAbsolute(given) ? given : join(env['HOME'] || homedir(), '.local', 'state');
  return join(state, 'runbook', kind);
}

function hasExpired(path: string): boolean {
  return Date.now() - statSync(path).mtimeMs > keptMs;
}

function readValues(path: string): PrivateValue[] {
  try {
    const lines = hasExpired(path) ? [] : splitJournal(readFileSync(path, 'utf8'));
    return lines.flatMap((line) => lineSchema.safeParse(line).data ?? []);
  } catch (error) {
    if (!existsSync(path)) return [];
    throw new HostTrouble(`Cannot read the values for an undo in \`${path}\``, error);
  }
}
