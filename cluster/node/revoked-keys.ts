/** The revocations that a node has seen. An older key file that is put back does not end them. */
import { type Disk, replaceFile } from '../io/disk.ts';
import { isRevoked, type KeyFile } from '../security/key-file.ts';

/** In the data directory: one id a line. */
export const revokedKeysName = 'revoked-keys';

export class RevokedKeys {
  readonly #disk: Disk;
  readonly #path: string;
  readonly #ids = new Set<string>();
  #saved = 0;

  constructor(disk: Disk, dataRoot: string) {
    this.#disk = disk;
    this.#path = `${dataRoot}/${revokedKeysName}`;
  }

  async load(): Promise<void> {
    if ((await this.#disk.size(this.#path)) === null) return;
    const text = Buffer.from(await this.#disk.read(this.#path)).toString();
    const saved = new Set(text.match(/[A-Za-z0-9]{24}/g));
    for (const id of saved) this.#ids.add(id);
    this.#saved = saved.size;
  }

  /** Learns the file's revocations. `revived`: the keys that only an earlier file has revoked. */
  filter(file: KeyFile): { readonly valid: KeyFile; readonly revived: readonly string[] } {
    for (const { id } of file.keys.filter(isRevoked)) this.#ids.add(id);
    return {
      valid: { ...file, keys: file.keys.filter(({ id }) => !this.#ids.has(id)) },
      revived: file.keys.flatMap((row) => (this.#ids.has(row.id) && !isRevoked(row) ? row.id : [])),
    };
  }

  async save(): Promise<void> {
    if (this.#ids.size === this.#saved) return;
    // A file that could not be read at the start must not be replaced.
    await this.load();
    const ids = [...this.#ids];
    await replaceFile(this.#disk, this.#path, Buffer.from(`${ids.join('\n')}\n`));
    this.#saved = ids.length;
  }
}
