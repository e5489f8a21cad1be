// The masker reads the tables that a real psql prints, in each of its formats.
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { Masker } from '../../../runner/mask/masker.ts';
import { needsPostgresql, type Postgresql, startPostgresql } from '../../support/postgresql.ts';

const formats = [
  '--pset=format=aligned',
  '--pset=border=2',
  '--pset=linestyle=unicode',
  '--pset=linestyle=unicode --pset=border=2',
  '--expanded',
  '--expanded --pset=border=2',
  '--no-align',
  '--no-align --expanded',
  '--no-align --field-separator=\t',
  '--csv',
  '--csv --expanded',
];

const secrets = ['swordfish', 'Jh4nRt8Lw2Qe6Yc1', 'Zq8rWm', '3Kp7xT', 'Bd5sXn2Gy9'];

const accounts = `CREATE TABLE accounts (name text, password text, team text, api_token text);
  INSERT INTO accounts VALUES
    ('alice', 'swordfish', 'billing', 'Jh4nRt8Lw2Qe6Yc1'),
    ('東京の運用', 'Bd5sXn2Gy9', 'search', NULL),
    ('carol', 'Zq8rWm,3Kp7xT', 'support', NULL);
  CREATE TABLE refresh_token (id integer);
  CREATE TABLE sessions (id integer)`;

describe('what psql prints', needsPostgresql, () => {
  let server: Postgresql;
  beforeAll(async () => {
    server = await startPostgresql();
    await server.query(accounts);
  });
  afterAll(() => server.stop());

  const print = async (format: string, ...queries: readonly string[]): Promise<string> => {
    const commands = queries.flatMap((query) => [`--command=${query}`, '--command=\\echo']);
    const env = { ...server.env, LC_ALL: 'C.UTF-8' };
    return (await execa('psql', ['-X', ...format.split(' '), ...commands], { env })).stdout;
  };

  test.each(formats)('with %j has its secrets masked, and nothing else', async (format) => {
    const masked = new Masker().mask(await print(format, 'TABLE accounts'));
    expect(secrets.filter((secret) => masked.includes(secret))).toEqual([]);
    for (const word of ['alice', 'carol', 'billing', 'search', 'support', 'team', 'api_token'])
      expect(masked).toContain(word);
  });

  test.each(formats.slice(0, 7))('with %j has a password masked that has a bar', async (format) => {
    const printed = await print(format, `SELECT 'alice' AS name, 'Zq8rWm|3Kp7xT' AS password`);
    expect(new Masker().mask(printed)).not.toMatch(/Zq8rWm|3Kp7xT/);
  });

  test('has a password masked that is the only column', async () => {
    const printed = await print('--quiet', 'SELECT password FROM accounts LIMIT 1');
    expect(new Masker().mask(printed)).toBe(printed.replace('swordfish', '[masked]'));
  });

  test.each(formats)('with %j about tables, roles and settings is not masked', async (format) => {
    const printed = await print(
      format,
      '\\d accounts',
      '\\d pg_authid',
      '\\dt+',
      '\\du',
      'SHOW ALL',
      'TABLE pg_roles',
      'TABLE pg_hba_file_rules',
      'TABLE pg_stat_activity',
      `SELECT column_name, data_type FROM information_schema.columns WHERE table_name = 'accounts'`,
      'SELECT relname, pg_size_pretty(pg_total_relation_size(relid)) FROM pg_stat_user_tables',
    );
    expect(new Masker().mask(printed)).toBe(printed);
  });
});
