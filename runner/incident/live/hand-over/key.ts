// The key of a hand-over, which opens the copies of one journal on its target. Each person who has had it keeps it in a
// private file, so that all copies of an incident have the same one.
import { randomBytes } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { HostTrouble } from '../../../errors.ts';
import type { Io } from '../../../system/io.ts';
import { createFolder } from '../../../system/sudo-owner.ts';
import { findPrivateFolder, removeExpiredFiles } from '../journal/private-values.ts';
import { digestName } from '../page-lock.ts';

/** What a colleague has to name, as in `production.3f9c0a71d2b84e563f9c0a71d2b84e56`. */
export interface HandOverKey {
  readonly target: string;
  readonly code: string;
}

export function createKey(target: string): HandOverKey {
  return { target, code: randomBytes(16).toString('hex') };
}

export function formatKey({ target, code }: HandOverKey): string {
  return `${target}.${code}`;
}

/** It also takes a key that was cut short, so that the error is about the key, and not about an alert of that name. */
export function parseKey(text: string): HandOverKey | undefined {
  const [, target, code] = /^([A-Za-z][\w.-]*)\.([\da-f]{12,})$/.exec(text) ?? [];
  return target === undefined || code === undefined ? undefined : { target, code };
}

/** The keys that this account has for one target, by run. */
export class KeyRing {
  readonly #target: string;
  readonly #folder: string;

  constructor(target: string, env: Io['env']) {
    this.#target = target;
    this.#folder = findPrivateFolder('hand-over', env);
  }

  get isEmpty(): boolean {
    const names = existsSync(this.#folder) ? readdirSync(this.#folder) : [];
    return !names.some((name) => name.startsWith(digestName(this.#target)));
  }

  find(run: string): HandOverKey | undefined {
    const path = this.#locate(run);
    return existsSync(path) ? parseKey(readFileSync(path, 'utf8')) : undefined;
  }

  keep(run: string, key: HandOverKey): void {
    const path = this.#locate(run);
    try {
      createFolder(dirname(path), 0o700);
      writeFileSync(path, formatKey(key), { mode: 0o600 });
    } catch (error) {
      throw new HostTrouble(`Cannot keep the key of the hand-over in \`${path}\``, error);
    }
  }

  removeExpired(): void {
    removeExpiredFiles(this.#folder, digestName(this.#target));
  }

  #locate(run: string): string {
    return join(this.#folder, `${digestName(this.#target)}.${run}`);
  }
}
