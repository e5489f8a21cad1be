/** Reads the cluster secret and the files for TLS. */
import { existsSync } from 'node:fs';
import type { NodeConfig } from '../config.ts';
import { StartError, sentenceOf } from '../errors.ts';
import { readPrivateBytes } from '../io/private-file.ts';
import { clusterSecretMin, PeerSigner } from '../security/peer-signature.ts';

export type TlsFiles = { readonly cert: string; readonly key: string; readonly ca: string | null };

/**
 * Reads the secret that the nodes share, and a second one to accept if `PATH.accepted` exists. Rejects with a
 * `StartError` if one cannot be read or is too short.
 */
export async function readSigner(path: string): Promise<PeerSigner> {
  const second = `${path}.accepted`;
  const secret = await readSecret(path);
  return new PeerSigner(secret, existsSync(second) ? await readSecret(second) : undefined);
}

async function readSecret(path: string): Promise<string> {
  const secret = (await read(path, 'the cluster secret')).trim();
  if (secret.length >= clusterSecretMin) return secret;
  throw new StartError(
    `Unexpected cluster secret of ${secret.length} characters in \`${path}\`, expected ${clusterSecretMin} or more.`,
    { hint: 'create one with `openssl rand -hex 32`, the same for all nodes' },
  );
}

export async function readTls(tls: NonNullable<NodeConfig['tls']>): Promise<TlsFiles> {
  const { certFile, keyFile, caFile } = tls;
  return {
    cert: await read(certFile, 'the certificate'),
    key: await read(keyFile, 'the key of the certificate'),
    ca: caFile === null ? null : await read(caFile, 'the CA certificates'),
  };
}

/** Not only UTF-8: a secret may be random bytes, and the comments of a PEM file may be in any encoding. */
async function read(path: string, what: string): Promise<string> {
  const bytes = await readPrivateBytes(path).catch((cause: unknown) => {
    throw new StartError(`Cannot read ${what} \`${path}\`: ${sentenceOf(cause)}.`, { cause });
  });
  return bytes.toString();
}
