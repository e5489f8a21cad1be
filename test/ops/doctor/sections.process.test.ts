// The scripts of `doctor`, in a real shell.
import { once } from 'node:events';
import { readFile, writeFile } from 'node:fs/promises';
import { type AddressInfo, createServer } from 'node:net';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import {
  readHostNetwork,
  readSections,
  readVolume,
  sectionScript,
  writeProbesPrelude,
  writeVolumeCommand,
} from '../../../host/index.ts';
import { readStorage } from '../../../host/model/storage.ts';
import { writeExamination } from '../../../host/shell/script.ts';
import { nodeScript } from '../../../ops/commands/doctor/collect/node.precomputed.ts';
import { readNodeNetwork } from '../../../ops/commands/doctor/collect/read-network.ts';
import { connectCommand, nodeAddition } from '../../../ops/commands/doctor/collect/scripts.ts';
import { processesWith } from '../../support/find-processes.ts';
import { scratchFolder } from '../../support/scratch.ts';

const probes = `${writeProbesPrelude('root')}\n${nodeScript}`;

async function run(commands: Record<string, string>, seconds: number, prelude = probes) {
  const input = sectionScript(commands, seconds, prelude);
  return readSections((await execa('sh', ['-s'], { input, reject: false })).stdout);
}

test('a command that hangs is ended, and the others are reported', async () => {
  const mark = `hangs-${process.pid}`;
  const commands = { hangs: 'echo half; tail -f /dev/null', fails: "echo 'it'\\''s'; exit 3" };
  const sections = await run({ ...commands, reads: 'cat' }, 3, `export MARK=${mark}`);
  expect(Object.fromEntries(sections)).toEqual({
    fails: { lines: ["it's"], code: 3 },
    reads: { lines: [], code: 0 },
  });
  await expect.poll(() => processesWith('MARK', mark)).toEqual([]);
});

test('a port that accepts and is too busy for the TLS handshake is not blocked', async () => {
  const server = createServer((socket) => socket.on('error', () => undefined).resume());
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  const peer = { id: 'a', address: '127.0.0.1', scheme: 'https', port, swimPort: port };
  const sections = await run({ 'tcp:0': connectCommand(peer, null) }, 60);
  expect(readNodeNetwork(readHostNetwork(sections), sections, [peer]).links).toMatchObject([
    { tcp: 'connected' },
  ]);
});

test.each(['http', 'https'])('a path that loses large packets is seen over %s', async (scheme) => {
  const server = createServer((socket) =>
    socket
      .on('error', () => undefined)
      .once('data', (request) => {
        const isSmall = request.length < 300 && request.includes('HTTP/1.1');
        if (isSmall) socket.end('HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n');
      }),
  );
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  const peer = { id: 'a', address: '127.0.0.1', scheme, port, swimPort: port };
  const sections = await run({ 'tcp:0': connectCommand(peer, null) }, 60);
  expect(readNodeNetwork(readHostNetwork(sections), sections, [peer]).links).toMatchObject([
    { tcp: 'small-only' },
  ]);
});

test('output stays text, whatever a shell could make of it', async () => {
  const sections = await run({ odd: String.raw`printf '%s\n' '*' ' $HOME \n %s'` }, 60);
  expect(sections.get('odd')?.lines).toEqual(['*', String.raw` $HOME \n %s`]);
});

test('systemd is asked once, and only the known variables of the unit leave the host', async () => {
  const folder = await scratchFolder();
  await writeFile(`${folder}/env`, 'TOKEN=hunter2\nENGRAM_AUTH_MODE="none"\n');
  const start = 'ExecStart={ path=/e ; argv[]=/e start --config=/srv/e.toml ; pid=0 }';
  const systemctl = `#!/bin/sh\necho "$1" >>'${folder}/calls'; printf '%s\\n' '${start}' \
'Environment=PASSWORD=hunter2 ENGRAM_DATA_DIR=/d' 'EnvironmentFiles=${folder}/env (ignore_errors=no)'`;
  await writeFile(`${folder}/systemctl`, systemctl, { mode: 0o755 });
  const { stdout } = await execa('sh', ['-s'], {
    input: writeExamination({ unit: 'made-up' }, 'basics', nodeAddition),
    env: { PATH: `${folder}:${process.env['PATH']}` },
  });
  const sections = readSections(stdout);
  expect(Object.fromEntries(sections)).toMatchObject({
    path: { lines: ['/srv/e.toml'] },
    variables: { lines: ['ENGRAM_DATA_DIR=/d', 'ENGRAM_AUTH_MODE=none'] },
  });
  expect(JSON.stringify([...sections])).not.toContain('hunter2');
  expect(await readFile(`${folder}/calls`, 'utf8')).toBe('show\n');
});

test('a volume is as full as `df` says', async () => {
  const folder = await scratchFolder();
  const storage = readStorage(new Map());
  const volume = writeVolumeCommand(folder, storage);
  const sections = await run({ volume, df: `df --output=pcent '${folder}' | tr -dc 0-9` }, 60);
  const { size = 0, free = 0 } = readVolume(storage, sections)?.bytes ?? {};
  // `df` rounds up, and other tests write meanwhile.
  expect(Math.abs(100 * (1 - free / size) - Number(sections.get('df')?.lines[0]))).toBeLessThan(2);
});
