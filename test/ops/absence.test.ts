// A host that is away costs one short wait, and one that is only slow gets the whole time. All are on loopback.
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { Run } from '../../host/index.ts';
import { AbsenceWatch, shortWaitMs } from '../../ops/client/absence.ts';
import { giveUpIfAbsent } from '../../ops/client/absent-login.ts';
import { call } from '../../ops/client/http.ts';
import { needs } from '../support/needs.ts';
import { scratchFolder } from '../support/scratch.ts';

const timeoutMs = 1_500;

/** Linux ignores a connection while the queue of a listener is full, as if the host were off. */
async function startAbsentHost(): Promise<string> {
  const worker = new Worker(
    `const server = require('node:net').createServer();
    server.listen({ host: '127.0.0.1', port: 0, backlog: 1 }, () => {
      require('node:worker_threads').parentPort.postMessage(server.address().port);
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
    });`,
    { eval: true },
  );
  const [port] = await once(worker, 'message');
  const fillers = [connect(port, '127.0.0.1'), connect(port, '127.0.0.1')];
  await Promise.all(fillers.map((socket) => once(socket, 'connect')));
  onTestFinished(async () => {
    for (const socket of fillers) socket.destroy();
    await worker.terminate();
  });
  return `http://127.0.0.1:${port}`;
}

function ask(url: string, within = timeoutMs) {
  return call({ url: `${url}/health`, timeoutMs: within, anonymous: true });
}

describe('over HTTP', needs('Linux', process.platform === 'linux'), () => {
  test('a host that the others have lost gets one short wait for all requests', async () => {
    const url = await startAbsentHost();
    using watch = new AbsenceWatch();
    watch.noteMembers([{ id: 'db-b', url, state: 'dead' }]);
    const failure = { message: `no answer within ${shortWaitMs} ms`, maySent: false };
    await expect(ask(url, 60_000)).rejects.toMatchObject(failure);
    await expect(ask(url, 60_000)).rejects.toMatchObject(failure);
    expect(watch.listSuspects()).toEqual(['db-b']);
  });

  test('no connection to it is left, which would keep the command from ending', async () => {
    const url = await startAbsentHost();
    const sockets = [];
    const note = ({ socket }) => sockets.push(socket);
    subscribe('net.client.socket', note);
    onTestFinished(() => void unsubscribe('net.client.socket', note));
    using watch = new AbsenceWatch();
    watch.noteMembers([{ id: 'db-b', url, state: 'dead' }]);
    await expect(ask(url, 60_000)).rejects.toThrow();
    await expect(ask(url, 60_000)).rejects.toThrow();
    expect(sockets.length).toBeGreaterThan(0);
    expect(sockets.filter(({ destroyed }) => !destroyed).length).toBe(0);
  });

  test.for(['alive', 'suspect'])(
    'it gets the whole time if one node lists it as %s',
    async (seen) => {
      const url = await startAbsentHost();
      using watch = new AbsenceWatch();
      for (const state of ['dead', seen]) watch.noteMembers([{ id: 'db-b', url, state }]);
      await expect(ask(url)).rejects.toThrow(`no answer within ${timeoutMs} ms`);
    },
  );

  test('a host that has accepted the connection is waited for, although the others have lost it', async () => {
    const server = createServer(async (_, response) => {
      await pause(shortWaitMs + 200);
      response.end('late');
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    onTestFinished(() => void server.close().closeAllConnections());
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    using watch = new AbsenceWatch();
    watch.noteMembers([{ id: 'db-b', url, state: 'dead' }]);
    expect(await ask(url, 60_000)).toMatchObject({ text: 'late' });
  });

  test('a request after the watch gets the whole time again', async () => {
    const url = await startAbsentHost();
    {
      using watch = new AbsenceWatch();
      watch.noteMembers([{ id: 'db-b', url, state: 'dead' }]);
      void ask(url).catch(() => undefined);
      expect(await watch.suspect(url)).toBe(true);
    }
    await expect(ask(url)).rejects.toThrow(`no answer within ${timeoutMs} ms`);
  });
});

describe('over ssh', () => {
  /** Logs in with a first login that answers late, and a stand-in for the `ssh` that probes the host. */
  async function logIn(probeSays: string, isSuspect: boolean, lateMs: number) {
    const folder = await scratchFolder();
    await writeFile(`${folder}/ssh`, `#!/bin/sh\necho '${probeSays}' >&2\nexit 255\n`, {
      mode: 0o755,
    });
    const slow: Run = (_host, _command, _input, watch) =>
      pause(lateMs, undefined, { signal: watch?.signal }).then(
        () => ({ code: 0, out: 'late', err: '' }),
        () => ({ code: null, out: '', err: '' }),
      );
    const run = giveUpIfAbsent(slow, { PATH: folder }, { suspect: async () => isSuspect });
    return await run('db-b', 'true', Buffer.alloc(0));
  }
  const unreached = 'ssh: connect to host db-b port 22: Connection timed out';

  test('a login ends when its host reacts to no connection, and says how long it has waited', async () => {
    expect(await logIn(unreached, true, 60_000)).toMatchObject({
      code: 255,
      err: `${unreached} (no answer within 1 s)`,
    });
  });

  test.for([
    ['is slow to greet', 'Connection timed out during banner exchange', true],
    ['is not lost to the other nodes', unreached, false],
  ] as const)('a login goes on if its host %s', async ([, probeSays, isSuspect]) => {
    expect(await logIn(probeSays, isSuspect, 500)).toMatchObject({ out: 'late' });
  });
});
