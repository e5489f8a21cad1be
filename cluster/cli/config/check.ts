/** `engram config check`: everything of a start that can be wrong before it, and nothing that leaves a trace. */
import { X509Certificate } from 'node:crypto';
import { loadConfig, type NodeConfig } from '../../config.ts';
import { StartError, sentenceOf } from '../../errors.ts';
import { createSystemClock } from '../../io/clock.ts';
import { createSilentLogger } from '../../io/logger.ts';
import { createSystemDisk } from '../../io/system-disk.ts';
import { findRelease, newestRelease } from '../../model/release.ts';
import { formatAddress } from '../../net/address.ts';
import type { TlsFiles } from '../../node/secret-files.ts';
import { openSecurity } from '../../node/security.ts';
import type { BackupEdges, BackupOutput } from '../backup/edges.ts';
import type { ConfigCheck } from './arguments.ts';
import { becomeUser, unitOf } from './unit.ts';

/** Rejects with a `StartError` for what a start would reject, and for a certificate that no client would trust. */
export async function runConfigCheck(
  { config: path, host: isWanted, json }: ConfigCheck,
  { env, wallMs }: BackupEdges,
): Promise<BackupOutput> {
  const unit = isWanted ? await unitOf(path) : null;
  // Before the change of user, who may not be allowed to read the program's files.
  const checks = isWanted ? await import('./host.ts') : null;
  const host = checks !== null && (unit === null || becomeUser(unit));
  const config = await loadConfig({ path, env: { ...env, ...unit?.env }, flags: {} });
  const edges = {
    clock: createSystemClock(),
    disk: createSystemDisk(),
    logger: createSilentLogger(),
  };
  const { tls } = await openSecurity(config, edges);
  if (tls !== null && config.tls !== null) await checkCertificate(tls, config.tls.certFile, wallMs);
  const release = findRelease(env['ENGRAM_RELEASE'] ?? newestRelease.version);
  if (host) await checks.checkHost(config, release ?? newestRelease, unit);
  const unread = (unit?.unread ?? []).map(
    (file) => `the variables in ${file}, which this user cannot read`,
  );
  const skipped = `ports, address and data${isWanted ? '; run the command with sudo' : ''}`;
  const outcome = { path, config, host, unchecked: host ? unread : [skipped] };
  return { ok: true, text: json ? toJson(outcome, release?.version ?? null) : describe(outcome) };
}

type Outcome = {
  readonly path: string | null;
  readonly config: NodeConfig;
  readonly host: boolean;
  readonly unchecked: readonly string[];
};

async function checkCertificate(
  { cert, key, ca }: TlsFiles,
  path: string,
  wallMs: number,
): Promise<void> {
  const { createSecureContext } = await import('node:tls');
  try {
    createSecureContext({ cert, key, ...(ca === null ? {} : { ca }) });
  } catch (cause) {
    throw new StartError(`Cannot use the certificate \`${path}\`: ${sentenceOf(cause)}.`, {
      cause,
      hint: 'the private key must belong to the certificate, and both must be PEM files',
    });
  }
  const { validFrom, validTo } = new X509Certificate(cert);
  const [validFromDate, validToDate] = [new Date(validFrom), new Date(validTo)];
  if (validToDate.getTime() < wallMs) {
    throw new StartError(`The certificate \`${path}\` expired at ${validToDate.toISOString()}.`, {
      hint: 'renew it before you start the node: clients and other nodes reject an expired certificate',
    });
  }
  if (validFromDate.getTime() > wallMs) {
    throw new StartError(
      `The certificate \`${path}\` is not valid before ${validFromDate.toISOString()}.`,
      { hint: "compare with `date -u`: this host's clock may be wrong" },
    );
  }
}

function describe({ path, config, host, unchecked }: Outcome): string {
  const rows = Object.entries(factsOf(config)).map(([name, value]) => [
    name.replaceAll('_', ' '),
    shown(value),
  ]);
  const width = Math.max(...rows.map(([name = '']) => name.length));
  const lines = rows.map(([name = '', value]) => `  ${name.padEnd(width)}  ${value}`);
  const notes = config.withoutEffect.map(({ key, why }) => `  ${key}: ${why}`);
  if (notes.length > 0)
    notes.unshift("Keys from upstream's files that are accepted but have no effect:");
  return [
    `${path ?? 'The defaults'}: ${host ? 'a node can start with this configuration' : 'the configuration is valid'}`,
    ...lines,
    ...notes,
    ...unchecked.map((what) => `Not checked: ${what}`),
    '',
  ].join('\n');
}

function shown(value: string | number | boolean | null | readonly string[]): string {
  if (value === null) return 'none';
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  if (Array.isArray(value)) return value.length === 0 ? 'none' : value.join(', ');
  return String(value);
}

function toJson({ path, config, unchecked }: Outcome, version: string | null): string {
  const { withoutEffect } = config;
  const outcome = {
    ok: true,
    version,
    file: path,
    ...factsOf(config),
    without_effect: withoutEffect,
    not_checked: unchecked,
  };
  return `${JSON.stringify(outcome, null, 2)}\n`;
}

/** Paths of secrets, never what is in them. */
function factsOf(config: NodeConfig) {
  const { nodeId, clustered, http, swimBind, advertise, seeds, dataRoot, security, tls } = config;
  return {
    node_id: nodeId,
    clustered,
    http: `${tls === null ? 'http' : 'https'}://${formatAddress(http)}`,
    swim: clustered ? swimBind : null,
    advertised: clustered ? advertise : null,
    seeds: clustered ? seeds : [],
    copies: config.replicationFactor + 1,
    data: dataRoot,
    snapshots: config.storage.snapshots,
    api_keys: security.keyFile,
    cluster_secret: security.clusterSecretFile,
    certificate: tls?.certFile ?? null,
  } as const;
}
