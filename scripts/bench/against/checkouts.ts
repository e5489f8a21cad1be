// The two checkouts that are compared: this one, and a clone of another commit.
import { existsSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { execa } from 'execa';

export const root = resolve(import.meta.dirname, '../../..');

/** The same thing for the other commit and for this checkout. */
export type Pair<Value> = { readonly before: Value; readonly after: Value };

export class Checkouts implements AsyncDisposable {
  readonly #other: string;
  readonly #clones: string[] = [];
  #prepared: Pair<string> | undefined;

  /** `other` is a commit, or the folder of a checkout, which saves the time to install its packages. */
  constructor(other: string) {
    this.#other = other;
  }

  /** Resolves to new clones, in which nothing is installed. Edits that are not committed are left out. */
  async cloneBoth(): Promise<Pair<string>> {
    return { before: await this.#cloneOther(), after: await this.#clone(root, 'HEAD') };
  }

  /** Resolves to checkouts with their packages and bundles. */
  async prepareBoth(): Promise<Pair<string>> {
    if (this.#prepared !== undefined) return this.#prepared;
    const before = this.#findFolder() ?? (await this.#cloneOther());
    for (const cwd of [before, root]) await execa('sh', ['scripts/set-up.sh', 'node'], { cwd });
    this.#prepared = { before, after: root };
    return this.#prepared;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const folder of this.#clones) await rm(folder, { recursive: true, force: true });
  }

  #findFolder(): string | undefined {
    return existsSync(join(this.#other, '.git')) ? resolve(this.#other) : undefined;
  }

  #cloneOther(): Promise<string> {
    const folder = this.#findFolder();
    return folder === undefined ? this.#clone(root, this.#other) : this.#clone(folder, 'HEAD');
  }

  async #clone(source: string, revision: string): Promise<string> {
    const git = (cwd: string, ...args: string[]) => execa('git', args, { cwd });
    const { stdout: commit } = await git(source, 'rev-parse', '--verify', `${revision}^{commit}`);
    const folder = await mkdtemp(join(tmpdir(), 'runbooks-bench-'));
    this.#clones.push(folder);
    await git(source, 'clone', '--quiet', '--no-checkout', '.', folder);
    await git(folder, 'checkout', '--quiet', '--detach', commit);
    return folder;
  }
}
