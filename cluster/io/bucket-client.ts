/** The client of an object storage: everything that it needs comes from the standard AWS environment. */
import { readFileSync } from 'node:fs';
import { S3Client } from '@aws-sdk/client-s3';
import { getProfileName, loadSharedConfigFiles } from '@smithy/core/config';
import { parseEnvFile } from './env-file.ts';
import { decodeUtf8 } from './utf8.ts';

type Environment = Record<string, string | undefined>;

/** Ends an attempt whose connection is not made by then, ms. */
const connectMs = 5_000;
/** Ends an attempt on whose connection nothing moves for so long, ms. Uploads of any length go on while bytes move. */
const silenceMs = 60_000;
/** What a host needs for its backups. `sudo` drops the variables of its caller. */
const settingsFile = '/etc/engram/backup.env';

/**
 * Reads AWS_REGION, AWS_ACCESS_KEY_ID, AWS_PROFILE, AWS_ENDPOINT_URL and the rest as the AWS SDK does, when the first
 * request goes out; what the environment lacks may stand in /etc/engram/backup.env. A storage of one's own has one name
 * for all its buckets, hence paths, and may not know the newer checksums that AWS's clients add.
 */
export async function createBucketClient(): Promise<S3Client> {
  addSettings(process.env, readSettings());
  const own = await namesEndpoint(process.env);
  const { AWS_REQUEST_CHECKSUM_CALCULATION: sent, AWS_RESPONSE_CHECKSUM_VALIDATION: wanted } =
    process.env;
  return new S3Client({
    forcePathStyle: own,
    ...(own && sent === undefined ? { requestChecksumCalculation: 'WHEN_REQUIRED' } : {}),
    ...(own && wanted === undefined ? { responseChecksumValidation: 'WHEN_REQUIRED' } : {}),
    requestHandler: { connectionTimeout: connectMs, socketTimeout: silenceMs },
  });
}

/** Puts the AWS variables of `text` into the environment that are not there. */
export function addSettings(env: Environment, text: string): void {
  for (const [name, value] of Object.entries(parseEnvFile(text)))
    if (name.startsWith('AWS_')) env[name] ??= value;
}

function readSettings(): string {
  let bytes: Buffer;
  try {
    bytes = readFileSync(settingsFile);
  } catch {
    // Most hosts have none, and without credentials the first request says so.
    return '';
  }
  try {
    return decodeUtf8(bytes);
  } catch (cause) {
    throw new Error(`Cannot read \`${settingsFile}\`: ${(cause as Error).message}`, { cause });
  }
}

async function namesEndpoint(env: Environment): Promise<boolean> {
  if (env['AWS_ENDPOINT_URL_S3'] || env['AWS_ENDPOINT_URL']) return true;
  const { configFile } = await loadSharedConfigFiles();
  const profile = configFile[getProfileName({})];
  const services = configFile[`services.${profile?.['services']}`];
  return Boolean(profile?.['endpoint_url'] || services?.['s3.endpoint_url']);
}
