/** From the tables of the file and the environment to the security configuration of the node. */
import type * as z from 'zod';
import { StartError } from '../errors.ts';
import type { Rate } from '../security/principal.ts';
import type { securityTable, tlsTable } from './security-schema.ts';

export type SecurityConfig = {
  /** Path of the file with the keys; null: no authentication. */
  readonly keyFile: string | null;
  /** Whether the settings say if there are keys. A node that others can reach does not start without that. */
  readonly isModeStated: boolean;
  /** Path of the file with the secret that nodes share; null: senders are only known by their address. */
  readonly clusterSecretFile: string | null;
  /** Null: no limit. */
  readonly rate: Rate | null;
  /** Audit lines for memories too, not only for what changes the cluster. */
  readonly auditMemories: boolean;
};

export type TlsConfig = {
  readonly certFile: string;
  readonly keyFile: string;
  readonly caFile: string | null;
  /** What the certificates of other nodes are checked for. Absent: their addresses. */
  readonly serverName?: string;
};

type Environment = Readonly<Record<string, string | undefined>>;

export function composeSecurity(
  table: z.infer<typeof securityTable>,
  env: Environment,
  clustered: boolean,
): SecurityConfig {
  const stated = env['ENGRAM_AUTH_MODE'] ?? table.auth_mode;
  const mode = stated ?? 'none';
  if (mode !== 'none' && mode !== 'api_key') {
    throw new StartError(
      `Unexpected value \`${mode}\` of \`ENGRAM_AUTH_MODE\`, expected \`none\` or \`api_key\`.`,
    );
  }
  const path = env['ENGRAM_API_KEY_PATH'] ?? table.api_keys.storage_path ?? null;
  const clusterSecretFile = env['ENGRAM_CLUSTER_SECRET_FILE'] ?? table.cluster_secret_file ?? null;
  if (mode === 'api_key' && path === null) {
    throw new StartError('Expected `security.api_keys.storage_path` to be set with `api_key`.', {
      hint: 'create the file with `engram key create --file PATH --name NAME --scope admin`',
    });
  }
  if (mode === 'api_key' && clustered && clusterSecretFile === null) {
    throw new StartError('Expected `security.cluster_secret_file` to be set with `api_key`.', {
      hint: 'create one for all nodes with `openssl rand -hex 32`, readable only by the user of the node',
    });
  }
  const { requests_per_second: perSecond, burst } = table.rate_limits;
  return {
    keyFile: mode === 'api_key' ? path : null,
    isModeStated: stated !== undefined,
    clusterSecretFile,
    rate: table.rate_limiting ? { perSecond, burst } : null,
    auditMemories: table.audit.memories ?? mode === 'api_key',
  };
}

export function composeTls(
  table: z.infer<typeof tlsTable> | undefined,
  env: Environment,
): TlsConfig | null {
  const certFile = env['ENGRAM_TLS_CERT_FILE'] ?? table?.cert_file;
  const keyFile = env['ENGRAM_TLS_KEY_FILE'] ?? table?.key_file;
  const caFile = env['ENGRAM_TLS_CA_FILE'] ?? table?.ca_file ?? null;
  const serverName = env['ENGRAM_TLS_SERVER_NAME'];
  if (certFile !== undefined && keyFile !== undefined)
    return { certFile, keyFile, caFile, ...(serverName && { serverName }) };
  if (certFile === undefined && keyFile === undefined) return null;
  const missing = certFile === undefined ? 'ENGRAM_TLS_CERT_FILE' : 'ENGRAM_TLS_KEY_FILE';
  throw new StartError(`Expected \`${missing}\`: a certificate and its key must be set together.`);
}
