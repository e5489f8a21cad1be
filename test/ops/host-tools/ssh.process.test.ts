import { chmod } from 'node:fs/promises';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { remoteOn } from '../../../ops/client/ssh.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { root } from '../support/ops.ts';

async function createGreetingLogin() {
  const folder = await scratchFolder({
    ssh: `#!/bin/sh
echo Banner >&2
[ "$5" = node-1 ] || { echo 'Permission denied' >&2; exit 255; }
printf 'Welcome\\nno line break'
exec sh -c "$6"`,
  });
  await chmod(`${folder}/ssh`, 0o755);
  return { PATH: `${folder}:${process.env['PATH']}` };
}

async function runSsh(words: readonly string[], input = Buffer.alloc(0)) {
  const env = await createGreetingLogin();
  return await execa(`${root}/ops/bin/engram-ops`, ['ssh', ...words], {
    env,
    input,
    reject: false,
    encoding: 'latin1',
  });
}

test('words, bytes and the exit code pass unchanged, without the greeting', async () => {
  const input = Buffer.alloc(300_000, Buffer.from([0, 255, 10, 200]));
  const script = 'printf "<%s>" "$@" >&2; cat; exit 7';
  const ran = await runSsh(
    ['node-1', 'sh', '-c', script, 'sh', "it's $HOME", '', '--help', '--'],
    input,
  );
  expect([ran.exitCode, ran.stderr]).toEqual([7, "<it's $HOME><><--help><-->"]);
  expect(ran.stdout === input.toString('latin1')).toBe(true);
});

test('a failed login keeps its error, and suggests an alias', async () => {
  const { exitCode, stderr } = await runSsh(['node-2', 'true']);
  expect(exitCode).toBe(255);
  expect(stderr).toMatch(/Permission denied\nhint: .*`Host node-2`/);
});

test('scripts of other commands get no greeting either', async () => {
  expect(await remoteOn('node-1', await createGreetingLogin()).run('echo a')).toMatchObject({
    out: 'a\n',
    err: '',
  });
});
