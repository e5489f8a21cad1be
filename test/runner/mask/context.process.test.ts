// Some secrets are given away only by another line, or by the command that prints them. A diff quotes them without either.
import { expect, test } from 'vitest';
import { findLeaks, readWritten } from '../../promises/secrets/search.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { runCli } from '../cli/run-cli.ts';
import { livePage, step } from '../incident/guide/live-pages.ts';

const hex = '9f2c41d07be85a36'.repeat(2) + 'c05d7e19a4b3f862'.repeat(2);

/** Runs a step that fails, in which `FILE` stands for a file with this name and text. Returns all that is printed or written. */
async function fail(code: string, name: string, text: string): Promise<Record<string, string>> {
  const vault = await scratchFolder({ [name]: text });
  const look = step('look risk=read-only', code.replace('FILE', `${vault}/${name}`), 'healthy');
  const folder = await scratchFolder(livePage([look]));
  const options = ['--target', 'staging', '--reporter', 'junit:report.xml', '--reporter', 'pretty'];
  const { exitCode, stdout, stderr } = await runCli(folder, ['run', 'docs/page.md', ...options]);
  expect(exitCode).toBe(1);
  return { ...readWritten(folder), stdout, stderr };
}

test.each([
  ['cat FILE', 'signing.key', `${hex}\n`, hex],
  ['cat FILE', 'db_password', 'Zq8rWm3Kp7xTv9', 'Zq8rWm3Kp7xTv9'],
  ['cat FILE', 'rows', ' name | password\n------+----------\n app  | swordfish\n', 'swordfish'],
])('`%s` lets no secret of %s out', async (code, name, text, secret) => {
  const written = await fail(code, name, text);
  expect(written['stdout']).toContain('[masked]');
  expect(findLeaks(written, { secret })).toEqual([]);
});

test('a variable that gets a fetched secret is one, wherever a command prints it', async () => {
  const code = 'V=$(jq -r .password FILE); sed "s/^/cannot log in with $V/" <<<"."';
  const written = await fail(code, 'settings', '{"password":"Zq8rWm3Kp7xTv9"}');
  expect(written['stdout']).toContain('cannot log in with [');
  expect(findLeaks(written, { secret: 'Zq8rWm3Kp7xTv9' })).toEqual([]);
});

test.each([
  ['cat FILE', 'container.id'],
  ['cat FILE | grep .', 'backup.sha256'],
  [`SIZE=$(cat FILE | wc -c); echo ${hex}`, 'signing.key'],
])('`%s` shows a checksum or an id beside %s', async (code, name) => {
  const written = await fail(code, name, `${hex}\n`);
  expect(written['stdout']).toContain(hex);
  expect(written['stdout']).not.toContain('[masked]');
});
