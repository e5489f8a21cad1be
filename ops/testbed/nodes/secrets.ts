// Secrets of a cluster with API keys: the key file and the shared secret of the nodes, and the operator's key.
import { randomBytes } from 'node:crypto';
import { mkdtempDisposableSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Failure } from '../../cli/failure.ts';
import { runProgram } from '../../cli/run-program.ts';
import { clusterFiles, nodeFiles, programs } from '../state/layout.ts';
import { type ClusterRecord, usesTls } from '../state/record.ts';
import type { Secrets } from '../state/spec.ts';
import { keyOf } from './certificates.ts';

/** Time for the program to generate a key. */
const timeoutMs = 30_000;

export async function makeSecrets(): Promise<Secrets> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'engram-keys-'));
  const file = join(folder.path, 'api_keys.json');
  const program = process.env['ENGRAM_BIN'] ?? join(programs.bin, 'engram');
  const args = ['key', 'create', '--file', file, '--name', 'operator', '--scope', 'admin'];
  const { code, out, err } = await runProgram([program, ...args], process.env, timeoutMs);
  if (code !== 0)
    throw new Failure('could-not', 'Could not create a key', { details: err.trim().split('\n') });
  return {
    apiKey: out.trim(),
    keys: readFileSync(file, 'utf8'),
    cluster: randomBytes(32).toString('hex'),
  };
}

/** Files of the folder in which an operator keeps keys and certificates; hosts get copies of them. */
export function secretsOfCluster(
  folder: string,
  record: ClusterRecord,
  secrets: Secrets | undefined,
): Readonly<Record<string, string>> {
  const { ca } = clusterFiles(folder);
  return {
    ...(secrets === undefined
      ? {}
      : { 'api_keys.json': secrets.keys, 'cluster-secret': secrets.cluster }),
    ...(usesTls(record)
      ? { 'ca.pem': readFileSync(ca, 'utf8'), 'ca.key': readFileSync(keyOf(ca), 'utf8') }
      : {}),
  };
}

/** The secret files and certificates on a node's host, each with its content and mode. */
export function secretFiles(
  folder: string,
  id: string,
  { secrets, tls }: { readonly secrets?: Secrets | undefined; readonly tls?: boolean },
): readonly (readonly [path: string, text: string, mode: number])[] {
  const [common, files] = [clusterFiles(folder), nodeFiles(folder, id)];
  const read = (path: string): string => readFileSync(path, 'utf8');
  const keys =
    secrets === undefined
      ? []
      : ([
          [files.keys, secrets.keys, 0o600],
          [files.secret, secrets.cluster, 0o600],
        ] as const);
  if (!tls) return keys;
  return [
    ...keys,
    [files.ca, read(common.ca), 0o644],
    [files.certificate, read(common.certificate), 0o644],
    [files.certificateKey, read(common.certificateKey), 0o600],
  ];
}
