// Records the files of a machine that differ from its read-only layers.
import { lstatSync, readdirSync, type Stats } from 'node:fs';
import { FileReader } from './file-reader.ts';

export type Objects = Record<string, readonly string[]>;

/** What Debian itself keeps changing, and its copies of the account files. */
const ignored =
  /^\/(?:tmp|var\/tmp\/systemd-private-[^/]+|var\/lib\/(?:systemd|sudo|private)|var\/log\/(?:journal|lastlog|faillog|[bw]tmp)|etc\/(?:\.pwd\.lock|\.updated|\w+-)|(?:root|home\/[^/]+)\/\.cache)$/;

/** Undefined if the file has gone in the meantime. */
export function unlessGone<Result>(read: () => Result): Result | undefined {
  try {
    return read();
  } catch (error) {
    if (
      ['ENOENT', 'ENOTDIR', 'ESRCH', 'EINVAL'].includes(`${(error as NodeJS.ErrnoException).code}`)
    )
      return undefined;
    throw error;
  }
}

const statsOf = (path: string) => unlessGone(() => lstatSync(path, { throwIfNoEntry: false }));
const listNames = (path: string): readonly string[] =>
  (statsOf(path)?.isDirectory() && unlessGone(() => readdirSync(path))) || [];
const isRecorded = (stats: Stats): boolean =>
  stats.isFile() || stats.isDirectory() || stats.isSymbolicLink();
const nameObject = (path: string, stats: Stats): string =>
  stats.isDirectory() ? `${path}/` : path;

export class FileRecorder {
  /** What the layers have, for every file that was ever written. */
  readonly base: Objects = {};
  readonly #reader = new FileReader();
  readonly #layers: readonly string[];
  readonly #namesBelow = new Map<string, readonly string[]>();
  readonly #looked = new Set<string>();

  /** The upper one first. */
  constructor(layers: readonly string[]) {
    this.#layers = layers;
  }

  /** `view`: the machine's root. `upper`: its writable layer. `whole`: further folders, such as volumes. */
  record(
    view: string,
    upper: string | undefined,
    whole: readonly string[],
    skipped: readonly string[] = [],
  ): Objects {
    const found: Objects = {};
    const visit = (path: string, written: string): void => {
      if (ignored.test(path) || skipped.includes(path)) return;
      this.#readBase(path);
      const stats = statsOf(view + path);
      const lines =
        stats &&
        isRecorded(stats) &&
        unlessGone(() => this.#reader.describe(path, view + path, stats));
      if (lines) found[nameObject(path, stats)] = lines;
      if (stats?.isDirectory()) enter(path, written);
    };
    const enter = (path: string, written: string): void => {
      // A folder that was removed and created again hides the files of the layers.
      const below =
        this.#namesBelow.get(path) ?? this.#layers.flatMap((layer) => listNames(layer + path));
      this.#namesBelow.set(path, below);
      const visible = new Set(below.length > 0 ? listNames(`${view}${path}/`) : []);
      const names = [
        ...listNames(`${written}${path}/`),
        ...below.filter((name) => !visible.has(name)),
      ];
      for (const name of new Set(names)) visit(`${path}/${name}`, written);
    };
    if (upper !== undefined) enter('', upper);
    for (const path of whole) visit(path, view);
    const gone = Object.keys(this.base).filter((name) => !(name in found || statsOf(view + name)));
    return { ...Object.fromEntries(gone.map((name) => [name, []])), ...found };
  }

  #readBase(path: string): void {
    if (this.#looked.has(path)) return;
    this.#looked.add(path);
    for (const layer of this.#layers) {
      const stats = statsOf(layer + path);
      if (stats === undefined) continue;
      if (isRecorded(stats))
        this.base[nameObject(path, stats)] = this.#reader.describe(path, layer + path, stats);
      return;
    }
  }
}
