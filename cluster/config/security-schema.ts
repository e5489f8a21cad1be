/** The part of the configuration for authentication, rate limits, TLS and the audit log. */
import * as z from 'zod';
import { only, path, unused } from './values.ts';

const expiry =
  'a key is valid until the time set with `engram key create --valid-for`; it is not renewed, and there is no warning';
const noHeaders = 'no CORS headers are sent, so pages of other origins cannot read the answers';

export const securityTable = z.strictObject({
  auth_mode: z
    .enum(['none', 'api_key'])
    .optional()
    .describe(
      '`none`: everyone who reaches the port has full access. `api_key`: every operation except /health, /health/alive and /metrics requires `Authorization: Bearer engram_key_…`. Required if the node listens on another address than loopback; otherwise the default is `none`.',
    ),
  api_keys: z
    .strictObject({
      backend: only('file', 'keys are stored in the file at `storage_path`')
        .optional()
        .describe('Where keys are stored.'),
      storage_path: path
        .optional()
        .describe(
          'File with the keys, created by `engram key create`. Required with `api_key`: the node does not start without it.',
        ),
      rotation_days: unused(z.int().min(0), expiry),
      warn_before_expiry_days: unused(z.int().min(0), expiry),
    })
    .prefault({}),
  cluster_secret_file: path
    .optional()
    .describe(
      'File with a secret that all nodes share, at least 32 characters. Requests and datagrams that are not signed with it are dropped, unless they are signed with a second secret in a file of the same name with the suffix `.accepted`. Required in a cluster with `api_key`, recommended without.',
    ),
  rate_limiting: z
    .boolean()
    .default(false)
    .describe(
      'Refuse requests above `rate_limits` with 429. /health and /metrics are never refused.',
    ),
  rate_limits: z
    .strictObject({
      requests_per_second: z
        .number()
        .positive()
        .max(1_000_000)
        .default(1_000)
        .describe('Requests per second for each key, or for each address that sends no key.'),
      burst: z
        .number()
        .min(1)
        .max(1_000_000)
        .default(2_000)
        .describe('Number of requests that are accepted at once after a pause.'),
    })
    .prefault({}),
  audit: z
    .strictObject({
      memories: z
        .boolean()
        .optional()
        .describe(
          'Also write an audit line for each memory that is stored or deleted. Default: true with `api_key`, else false.',
        ),
    })
    .prefault({}),
  cors: z
    .strictObject({
      allowed_origins: unused(z.array(z.string()), noHeaders),
      allowed_methods: unused(z.array(z.string()), noHeaders),
      max_age_seconds: unused(z.int().min(0), noHeaders),
    })
    .prefault({}),
});

export const tlsTable = z.strictObject({
  cert_file: path.describe(
    'Certificate of the node with its chain, PEM. It must contain the address at which other nodes and clients reach this node.',
  ),
  key_file: path.describe('Its private key, PEM.'),
  ca_file: path
    .optional()
    .describe(
      'CA certificates that are used to verify the other nodes, PEM. Default: those of the system.',
    ),
});
