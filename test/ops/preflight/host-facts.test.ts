// What a host says about itself, read from what the script prints there.
import { chmodSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { readSections } from '../../../host/index.ts';
import { hostScript, readHostFacts } from '../../../ops/checks/preflight/host-facts.ts';

const output = `Welcome to node-1
clock 1767607200.123
clock @exit 0
sudo @exit 0
systemctl /usr/bin/systemctl
systemctl @exit 0
version engram 0.2.0
version @exit 0
folder /var/lib/engram
folder @exit 0
room 4096 5242880 2621440 1000 900 2621440
room @exit 0
proc-net tcp   sl  local_address rem_address   st tx_queue
proc-net tcp    0: 0A01000A:1D08 00000000:0000 0A 00000000:00000000 00:00000000
proc-net tcp    1: 0B01000A:0016 00000000:0000 0A 00000000:00000000 00:00000000
proc-net tcp    2: 0A01000A:C350 0B01000A:1D08 01 00000000:00000000 00:00000000
proc-net udp    3: 00000000:1F0A 00000000:0000 07 00000000:00000000 00:00000000
proc-net udp    4: 0A01000A:9999 0B01000A:1F0A 01 00000000:00000000 00:00000000
proc-net @exit 0
http:node-2 @exit 0
swim:node-2 @exit 0
http:node-3 @exit 0
swim:node-3 @exit 1
`;

function read(text: string, peers: readonly string[] = [], address?: string) {
  const between = [1_767_607_200_000, 1_767_607_200_200] as const;
  return readHostFacts({ host: 'node-1', sections: readSections(text), between }, peers, address);
}

test('everything that a host says is read', () => {
  expect(read(output, ['node-2', 'node-3'])).toEqual({
    version: '0.2.0',
    sudo: true,
    systemctl: true,
    freeBytes: 10 * 2 ** 30,
    folder: '/var/lib/engram',
    clock: [-77, 123],
    listening: new Set(['tcp:7432', 'tcp:22', 'udp:7946']),
    peers: new Map([
      ['node-2', { http: true, swim: true }],
      ['node-3', { http: true, swim: false }],
    ]),
  });
});

test('a socket on another address of the machine is not the host’s', () => {
  expect(read(output, [], '10.0.1.10')?.listening).toEqual(new Set(['tcp:7432', 'udp:7946']));
});

test('a login that was cut off gives no facts', () => {
  expect(read(output.replace('proc-net @exit 0\n', ''))).toBeUndefined();
  expect(read('')).toBeUndefined();
});

test('what a host cannot say is not made up', () => {
  const failed = output
    .replace('1767607200.123', '1767607200.N')
    .replaceAll(/(?<!clock) @exit 0/g, ' @exit 1');
  expect(read(failed)).toMatchObject({ version: null, sudo: false, freeBytes: null, clock: null });
});

test('the script runs in a plain shell, comes to its end and tells of this machine', async () => {
  const server = createServer((_request, response) => response.end());
  await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => void server.close());
  const { port } = server.address();
  const script = hostScript(['127.0.0.1'], { http: port, swim: port });
  const { stdout } = await execa('sh', ['-c', script], {
    env: { ENGRAM_DATA_DIR: '/tmp/there-is-no/such/folder', no_proxy: '*' },
  });
  const facts = read(stdout, ['127.0.0.1']);
  expect(facts?.freeBytes).toBeGreaterThan(0);
  expect(facts?.folder).toBe('/tmp');
  expect(facts?.clock).not.toBeNull();
  expect(facts?.listening).toContain(`tcp:${port}`);
  expect(facts?.peers.get('127.0.0.1')).toEqual({ http: true, swim: false });
});

test('the free space is measured although the operator may not enter the folder', async () => {
  const parent = mkdtempSync('/tmp/preflight-');
  onTestFinished(() => rmSync(parent, { recursive: true }));
  chmodSync(parent, 0o755);
  mkdirSync(`${parent}/closed`, { mode: 0o600 });
  const { stdout } = await execa('sh', ['-c', hostScript([], { http: 1, swim: 1 })], {
    env: { ENGRAM_DATA_DIR: `${parent}/closed/data` },
    cwd: '/',
    // Root may enter any folder.
    ...(process.getuid?.() === 0 && { uid: 65_534, gid: 65_534 }),
  });
  expect(read(stdout, [])?.freeBytes).toBeGreaterThan(0);
});
