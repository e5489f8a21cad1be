// The names of settings that guard access or decide data.
import { describe, expect, test } from 'vitest';
import { decidesData, findPaths, guardsAccess } from '../../host/compare/guards.ts';

describe('names', () => {
  test.each([
    'auth_mode',
    'tls',
    'ssl',
    'cert',
    'client_secret',
    'requirepass',
    'token',
    'credentials',
    'ciphers',
    'encrypt',
    'trusted',
    'verify',
    'secure',
    'audit',
    'revoked',
    'apikey',
    '--keyfile',
    'keystore',
    'api_key',
    'keys',
    'ca',
    'crl',
    'acl',
    'cors',
    'allow',
    'allowed_hosts',
    'disallow',
    'deny',
    'protected-mode',
    'user',
    'users',
    'admin',
    'admins',
  ])('%s guards access', (name) => expect(guardsAccess(name)).toBe(true));

  test.each([
    'data_dir',
    'wal-dir',
    'storage.path',
    'datadir',
    'dbfile',
    'dir',
    'pgdata',
    '--config',
    '--data',
    'data',
    'Service.BindPaths',
    'Service.BindReadOnlyPaths',
    '--force',
    'initial-cluster-state',
    'new_cluster',
    'bootstrap',
    'retention_days',
    'fsync',
    'replication_factor',
    'ack_mode',
  ])('%s decides data', (name) => expect(decidesData(name)).toBe(true));

  test.each([
    'http_bind',
    'keyspace',
    'cache',
    'replica',
    'redirect',
    'data.ttl',
    'metadata',
    'fallback_mode',
  ])('%s does neither', (name) => {
    expect([guardsAccess(name), decidesData(name)]).toEqual([false, false]);
  });

  test('paths are found, but not in addresses', () => {
    expect(findPaths('a=/srv/db/ http://b/c x/y "/etc/d.conf"')).toEqual([
      '/srv/db',
      '/etc/d.conf',
    ]);
  });
});
