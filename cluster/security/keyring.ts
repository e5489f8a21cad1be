/**
 * The keys of the moment. Checking a secret is slow on purpose, so a key that was right once is known by a digest from
 * then on: a request costs one SHA-256 and two look-ups.
 */
import { createHash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import type { KeyFile, KeyRow } from './key-file.ts';
import { isSecret, parseSecretHash, type SecretHash } from './key-hash.ts';
import { parseKeyText } from './key-text.ts';
import type { Principal } from './principal.ts';

export type Verdict =
  | { readonly kind: 'valid'; readonly principal: Principal }
  | { readonly kind: 'invalid'; readonly reason: InvalidReason }
  /** Too many secrets are being checked: retry. */
  | { readonly kind: 'busy' }
  /** The keys cannot be read: every request is refused. */
  | { readonly kind: 'closed' };

export type InvalidReason = 'malformed' | 'unknown' | 'expired';

type Known = {
  readonly hash: SecretHash;
  readonly principal: Principal;
  readonly expiresAt: number | null;
};

/** Checks wait for each other: each takes a thread that the disk needs as well. More than this many are refused. */
const checksMax = 16;
/** Digests remembered; one for each key in use, so this is only a bound. */
const digestsMax = 10_000;

export class Keyring {
  /** Null: closed. */
  #keys: ReadonlyMap<string, Known> | null = null;
  /** Digest of a whole key that was right, and its id. */
  readonly #right = new Map<string, string>();
  /** Checks that wait or run, by the digest of the whole key: requests with the same key share one. */
  readonly #checks = new Map<string, Promise<Verdict>>();
  #last: Promise<unknown> = Promise.resolve();

  /** From now on these keys count, and no others. Those that were there before, with the same secret, stay known. */
  replace(file: KeyFile): void {
    const before = this.#keys;
    const keys = new Map(file.keys.flatMap((row) => toKnown(row)));
    for (const [text, id] of this.#right)
      if (!isDeepStrictEqual(before?.get(id)?.hash, keys.get(id)?.hash)) this.#right.delete(text);
    this.#keys = keys;
  }

  /** From now on no key counts. */
  close(): void {
    this.#keys = null;
    this.#right.clear();
  }

  /** What is known without a slow check; null if there must be one. */
  recall(text: string, wallMs: number): Verdict | null {
    const keys = this.#keys;
    if (keys === null) return { kind: 'closed' };
    const parsed = parseKeyText(text);
    if (parsed === null) return { kind: 'invalid', reason: 'malformed' };
    const known = keys.get(parsed.id);
    if (known === undefined) return { kind: 'invalid', reason: 'unknown' };
    if (this.#right.get(digest(text)) !== parsed.id) return null;
    return judge(known, wallMs);
  }

  async verify(text: string, wallMs: () => number): Promise<Verdict> {
    const recalled = this.recall(text, wallMs());
    if (recalled !== null) return recalled;
    const name = digest(text);
    const running = this.#checks.get(name);
    if (running !== undefined) return await running;
    if (this.#checks.size >= checksMax) return { kind: 'busy' };
    const check = this.#last.then(async () => await this.#check(text, wallMs));
    this.#checks.set(name, check);
    this.#last = check.catch(() => undefined);
    return await check.finally(() => this.#checks.delete(name));
  }

  async #check(text: string, wallMs: () => number): Promise<Verdict> {
    // The keys may have changed while this check waited.
    const recalled = this.recall(text, wallMs());
    if (recalled !== null) return recalled;
    const keys = this.#keys;
    const parsed = parseKeyText(text);
    const known = parsed === null ? undefined : keys?.get(parsed.id);
    if (parsed === null || known === undefined) return { kind: 'invalid', reason: 'unknown' };
    const isRight = await isSecret(parsed.secret, known.hash);
    if (!isRight) return { kind: 'invalid', reason: 'unknown' };
    // A key that was revoked while its secret was checked is revoked.
    if (this.#keys !== keys) return this.recall(text, wallMs()) ?? { kind: 'busy' };
    if (this.#right.size >= digestsMax) this.#right.clear();
    this.#right.set(digest(text), parsed.id);
    return judge(known, wallMs());
  }
}

function judge({ principal, expiresAt }: Known, wallMs: number): Verdict {
  if (expiresAt !== null && wallMs >= expiresAt) return { kind: 'invalid', reason: 'expired' };
  return { kind: 'valid', principal };
}

function toKnown(row: KeyRow): readonly (readonly [string, Known])[] {
  const hash = parseSecretHash(row.hash);
  if (hash === null) return [];
  const { rate_limit: rate } = row;
  const principal: Principal = {
    keyId: row.id,
    name: row.name,
    scopes: new Set(row.scopes),
    spaces: row.spaces === null ? null : new Set(row.spaces),
    rate: rate === null ? null : { perSecond: rate.requests_per_second, burst: rate.burst },
  };
  const expiresAt = row.expires_at === null ? null : Date.parse(row.expires_at);
  return [[row.id, { hash, principal, expiresAt }]];
}

function digest(text: string): string {
  return createHash('sha256').update(text).digest('base64');
}
