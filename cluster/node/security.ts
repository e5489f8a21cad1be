/** Reads the node's secrets before it starts, and keeps the API keys up to date after that. */
import { requireStatedAccess } from '../config/exposure.ts';
import type { NodeConfig } from '../config.ts';
import { StartError, sentenceOf } from '../errors.ts';
import type { Cancel, Clock } from '../io/clock.ts';
import type { Disk } from '../io/disk.ts';
import type { Logger } from '../io/logger.ts';
import { isReadByOthers, readPrivateFile } from '../io/private-file.ts';
import { parseKeyFile } from '../security/key-file.ts';
import { Keyring } from '../security/keyring.ts';
import type { PeerSigner } from '../security/peer-signature.ts';
import { RevokedKeys } from './revoked-keys.ts';
import { readSigner, readTls, type TlsFiles } from './secret-files.ts';

export type Security = {
  /** Null: no authentication. */
  readonly keyring: Keyring | null;
  /** Null: nodes share no secret. */
  readonly signer: PeerSigner | null;
  /** Null: plain HTTP. */
  readonly tls: TlsFiles | null;
  /** Follows changes of the key file from now on. */
  watch(): Cancel;
};

/** A new or revoked key takes effect after this time at the latest (plus the time of one read), milliseconds. */
const rereadMs = 1_000;

/** Rejects with a `StartError` if a configured file cannot be read: a node never starts less secure than configured. */
export async function openSecurity(
  config: NodeConfig,
  { clock, disk, logger }: { readonly clock: Clock; readonly disk: Disk; readonly logger: Logger },
): Promise<Security> {
  requireStatedAccess(config);
  const { security, tls, dataRoot } = config;
  const { keyFile, clusterSecretFile } = security;
  const keyring = keyFile === null ? null : new Keyring();
  const store =
    keyFile === null || keyring === null
      ? null
      : new KeyStore(keyFile, keyring, new RevokedKeys(disk, dataRoot), logger);
  await store?.open();
  return {
    keyring,
    signer: clusterSecretFile === null ? null : await readSigner(clusterSecretFile),
    tls: tls === null ? null : await readTls(tls),
    watch: () => (store === null ? () => undefined : follow(clock, store)),
  };
}

class KeyStore {
  readonly #path: string;
  readonly #keyring: Keyring;
  readonly #logger: Logger;
  readonly #revoked: RevokedKeys;
  #text: string | null = null;
  #isUnsaved = false;

  constructor(path: string, keyring: Keyring, revoked: RevokedKeys, logger: Logger) {
    this.#revoked = revoked;
    this.#path = path;
    this.#keyring = keyring;
    this.#logger = logger;
  }

  async open(): Promise<void> {
    // If the whole data directory cannot be read, the start fails later, with a better message.
    await this.#revoked.load().catch(() => this.#logger.warn('revocations-not-read'));
    const reason = await this.reread();
    if (reason === null) return;
    throw new StartError(`Cannot read the API keys \`${this.#path}\`: ${reason}.`, {
      hint: 'create the file with `engram key create`; the node does not start without it',
    });
  }

  /** Applies what the file says now; without a usable file no client is admitted. Resolves with the problem, if any. */
  async reread(): Promise<string | null> {
    try {
      const text = await readPrivateFile(this.#path);
      if (text === this.#text) return null;
      const parsed = parseKeyFile(text);
      if (parsed.kind === 'invalid') return this.#close(parsed.message);
      const { valid, revived } = this.#revoked.filter(parsed.file);
      this.#keyring.replace(valid);
      if (revived.length > 0)
        this.#logger.warn('api-keys-stale', { path: this.#path, revoked: revived });
      if (await isReadByOthers(this.#path)) {
        const hint = `chmod 600 ${this.#path}`;
        this.#logger.warn('api-keys-readable-by-others', { path: this.#path, hint });
      }
      if (this.#text !== null) this.#log('api-keys-changed', { keys: valid.keys.length });
      this.#text = text;
      return null;
    } catch (cause) {
      return this.#close(sentenceOf(cause));
    }
  }

  /** Only while the node has its data directory. A failed write is tried again, and logged once. */
  async update(): Promise<void> {
    await this.reread();
    try {
      await this.#revoked.save();
      this.#isUnsaved = false;
    } catch (cause) {
      if (!this.#isUnsaved) this.#logger.warn('revocations-not-written', { cause });
      this.#isUnsaved = true;
    }
  }

  #close(reason: string): string {
    this.#keyring.close();
    if (this.#text !== null && this.#text !== '') {
      this.#logger.error('api-keys-unreadable', { path: this.#path, reason });
    }
    // Any content that the file has next counts as new.
    this.#text = '';
    return reason;
  }

  #log(event: string, fields: Readonly<Record<string, unknown>>): void {
    this.#logger.info(event, { path: this.#path, ...fields });
  }
}

function follow(clock: Clock, store: KeyStore): Cancel {
  let stopped = false;
  let cancel: Cancel = () => undefined;
  const again = (): void => {
    cancel = clock.schedule(rereadMs, () => {
      void store.update().finally(() => {
        if (!stopped) again();
      });
    });
  };
  again();
  return () => {
    stopped = true;
    cancel();
  };
}
