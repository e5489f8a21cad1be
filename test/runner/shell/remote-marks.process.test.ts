import { expect, test } from 'vitest';
import { RemoteConnection } from '../../../runner/shell/remote-connection.ts';
import { currentEnvironment } from '../../support/current-environment.ts';

test('the end of a shell is seen when standard error is two markers ahead', async () => {
  const target = String.raw`printf 'oops\036n D\n\036n X\n' >&2; cat > /dev/null; printf '\036n D 0\n\036n X 143\n'`;
  const kinds: string[] = [];
  const connection = new RemoteConnection(
    { prefix: ['sh', '-c', target], env: currentEnvironment(), runId: 'r' },
    { nonce: 'n', runId: 'r', graceMs: 100 },
    ({ kind }) => kinds.push(kind),
    () => kinds.push('overflow'),
  );
  const readErrors = () => Buffer.from(connection.takeOutput().stderr.bytes).toString();
  try {
    await expect.poll(readErrors, { timeout: 10_000 }).toBe('oops');
  } finally {
    connection.hangUp();
  }
  await connection.ended;
  expect(kinds).toEqual(['done', 'exited']);
});
