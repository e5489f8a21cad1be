// Without a list of secrets, a value is masked for the name before it or for its form.
import { expect, test } from 'vitest';
import { maskLikelySecrets } from '../../../runner/mask/secrets.ts';

test.each([
  ['DB_PASSWORD=#', 'hunter22'],
  ['"api_key": #', '"a hunter22"'],
  ['cluster_secret = #', '"hunter22"'],
  ['Authorization: Bearer #', 'hunter22'],
  ['postgres://app:#@db/x', 'hunter22'],
  ['client --token #', 'hunter22'],
  ['key #', 'Zk3_hunter22-Q9xLw7TbV1mN8pRs4YcH6jD0'],
  ['key #', 'bm90IGEgcmVhbCBrZXksIG9ubHkgYSB0ZXN0IQ=='],
  ['sum #', '0123456789abcdef'.repeat(2)],
  ['#', '-----BEGIN PRIVATE KEY-----\nhunter22\n-----END PRIVATE KEY-----'],
])('in %j, only %j is masked, every time', (line, secret) => {
  const text = `${line}\n${line}`;
  expect(maskLikelySecrets(text.replaceAll('#', secret))).toBe(text.replaceAll('#', '[masked]'));
});

test.each([
  'tls_key = "/etc/db/node.key"',
  'Bearer $KEY',
  'client --password --verbose',
  'ReplicationFallsBehindOnMoreThanOneNode',
  '20d652a5-9a23-4956-864c-2c6263893b61',
  '/var/lib/db/data/snapshots/snap_20260105T031200Z',
])('%j is not masked', (text) => {
  expect(maskLikelySecrets(text)).toBe(text);
});
