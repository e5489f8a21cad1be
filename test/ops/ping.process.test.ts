// What engram-ops reads of `engram ping --json`, from the real program.
import { createSocket } from 'node:dgram';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { readPings } from '../../ops/client/ping.ts';

test('each address that stays silent is read as one that has not answered', async () => {
  const socket = createSocket('udp4');
  await new Promise((resolve) => socket.bind(0, '127.0.0.1', resolve));
  onTestFinished(() => void socket.close());
  const address = `127.0.0.1:${socket.address().port}`;
  const words = ['cluster/main.ts', 'ping', address, address, '--timeout', '100ms', '--json'];
  const { stdout } = await execa(process.execPath, words, { reject: false });
  expect(readPings(stdout)).toEqual([false, false]);
  expect(readPings(stdout.replace('false', 'true'))).toEqual([true, false]);
});

test.each(['', 'node-2 at 10.0.1.11:7946 answered in 0.4 ms'])('%j says nothing', (output) => {
  expect(readPings(output)).toBeUndefined();
});
