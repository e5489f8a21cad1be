/**
 * Message authentication between nodes with the cluster's secret. The secret itself is never sent: an eavesdropper can
 * replay a call but make none. (Groups handle a duplicated message; against eavesdroppers there is TLS.)
 */
import { createHmac, createSecretKey, type KeyObject, timingSafeEqual } from 'node:crypto';

/** Shortest secret, characters. */
export const clusterSecretMin = 32;

const datagramTagBytes = 16;

export type SignedCall = {
  readonly kind: 'request' | 'reply';
  /** Of the request, and of the one that is replied to. */
  readonly path: string;
  /** Id of the sending node. */
  readonly from: string;
  /** As `clusterEpochText` writes it; without it the sender is of the first one. */
  readonly clusterEpoch?: string | undefined;
  readonly body: Uint8Array | string;
};

export class PeerSigner {
  readonly #secret: KeyObject;
  readonly #accepted: readonly KeyObject[];

  /** `accepted`: a second secret that others may sign with, while the cluster changes from one to the other. */
  constructor(secret: string, accepted?: string) {
    this.#secret = createSecretKey(secret, 'utf8');
    this.#accepted = [this.#secret, ...(accepted ? [createSecretKey(accepted, 'utf8')] : [])];
  }

  /** What goes along as `signature`. */
  sign(call: SignedCall): string {
    return this.#mac(call, this.#secret).toString('base64url');
  }

  isSigned(call: SignedCall, signature: string | undefined): boolean {
    const given = Buffer.from(signature ?? '', 'base64url');
    return this.#accepted.some((secret) => {
      const expected = this.#mac(call, secret);
      return given.length === expected.length && timingSafeEqual(given, expected);
    });
  }

  /** The datagram with its tag behind. */
  seal(payload: Uint8Array): Uint8Array {
    return Buffer.concat([payload, this.#tag(payload, this.#secret)]);
  }

  /** The datagram without its tag; null if the tag was not made with an accepted secret. */
  open(sealed: Uint8Array): Uint8Array | null {
    const length = sealed.length - datagramTagBytes;
    if (length < 0) return null;
    const payload = sealed.subarray(0, length);
    const isOf = (secret: KeyObject): boolean =>
      timingSafeEqual(this.#tag(payload, secret), sealed.subarray(length));
    return this.#accepted.some(isOf) ? payload : null;
  }

  #mac({ kind, path, from, clusterEpoch, body }: SignedCall, secret: KeyObject): Buffer {
    const epoch = clusterEpoch === undefined ? '' : `epoch ${clusterEpoch}\n`;
    return createHmac('sha256', secret)
      .update(`${kind}\n${path}\n${from}\n${epoch}`)
      .update(body)
      .digest();
  }

  #tag(payload: Uint8Array, secret: KeyObject): Buffer {
    return createHmac('sha256', secret)
      .update('swim\n')
      .update(payload)
      .digest()
      .subarray(0, datagramTagBytes);
  }
}
