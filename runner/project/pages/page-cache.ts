// Caches what has been computed from the text of a page. Most pages do not change between runs, and loading the Markdown
// parser costs more than everything else before the first step.
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { homedir } from 'node:os';
import { isAbsolute, join } from 'node:path';

/** A value must survive being written as JSON. */
export interface PageCache<Value> {
  /** Undefined if the page is not cached or its text has changed. */
  find(page: PageKey, text: string): Value | undefined;
  /** Never throws: an unwritable cache only costs time. */
  keep(page: PageKey, text: string, value: Value): void;
}

/** Everything besides the text that affects the result. */
export interface PageKey {
  /** The path used in diagnostics and reports. */
  readonly path: string;
  readonly absolute: string;
  /** Settings from the config that affect the checks, as any JSON value. */
  readonly options: unknown;
}

export interface CachePlace {
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Build of the program. If it is unknown, nothing is cached. */
  readonly buildId: string | undefined;
}

/** Undefined if caching is disabled: `RUNBOOK_CACHE=off`, no home folder, or an unknown build. */
export function openPageCache<Value>({ env, buildId }: CachePlace): PageCache<Value> | undefined {
  if (buildId === undefined || env['RUNBOOK_CACHE'] === 'off') return undefined;
  const parent = cacheFolder(env);
  return parent === undefined ? undefined : new FolderCache(parent, buildId);
}

/** The XDG specification says to ignore relative paths. */
function cacheFolder(env: CachePlace['env']): string | undefined {
  const given = env['XDG_CACHE_HOME'];
  if (given !== undefined && isAbsolute(given)) return join(given, 'runbook');
  const home = env['HOME'] ?? homedir();
  return isAbsolute(home) ? join(home, '.cache', 'runbook') : undefined;
}

/** One file per key, overwritten when the page changes, so the folder does not keep growing. */
class FolderCache<Value> implements PageCache<Value> {
  readonly #parent: string;
  readonly #folder: string;

  constructor(parent: string, buildId: string) {
    this.#parent = parent;
    this.#folder = join(parent, buildId);
  }

  find(page: PageKey, text: string): Value | undefined {
    try {
      const kept = JSON.parse(readFileSync(this.#file(page), 'utf8')) as Kept<Value>;
      return kept.key === keyText(page) && kept.text === text ? kept.value : undefined;
    } catch {
      // Missing or damaged: it will be written again.
      return undefined;
    }
  }

  keep(page: PageKey, text: string, value: Value): void {
    const file = this.#file(page);
    const draft = `${file}.${process.pid}`;
    try {
      if (mkdirSync(this.#folder, { recursive: true, mode: 0o700 }) !== undefined) this.#prune();
      const kept: Kept<Value> = { key: keyText(page), text, value };
      writeFileSync(draft, JSON.stringify(kept), { mode: 0o600 });
      renameSync(draft, file);
    } catch {
      // In a folder that cannot be entered, `rmSync` would throw too.
      if (existsSync(draft)) rmSync(draft, { force: true });
    }
  }

  #file(page: PageKey): string {
    return join(this.#folder, `${fnv1a(keyText(page))}.json`);
  }

  /** On the first write of a new build, removes files of other builds that were not used for a month. */
  #prune(): void {
    const oldest = Date.now() - monthMs;
    for (const name of readdirSync(this.#parent)) {
      const folder = join(this.#parent, name);
      if (statSync(folder).mtimeMs < oldest) rmSync(folder, { recursive: true, force: true });
    }
  }
}

const monthMs = 30 * 24 * 60 * 60 * 1000;

/** Keeps the whole text: comparing it is faster than hashing, because loading `node:crypto` takes milliseconds. */
interface Kept<Value> {
  readonly key: string;
  readonly text: string;
  readonly value: Value;
}

function keyText({ path, absolute, options }: PageKey): string {
  return JSON.stringify([path, absolute, options ?? null]);
}

/** If file names collide, the stored key differs, and the page is just not cached. */
export function fnv1a(text: string): string {
  let hash = 0xcbf29ce484222325n;
  for (let index = 0; index < text.length; index += 1) {
    hash = BigInt.asUintN(64, (hash ^ BigInt(text.charCodeAt(index))) * 0x100000001b3n);
  }
  return hash.toString(16);
}
