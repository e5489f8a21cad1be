// Output of hosts that the test machines cannot produce.
import { expect, test } from 'vitest';
import { readVolume } from '../../../host/collect/read-storage.ts';
import { readBasics } from '../../../host/index.ts';
import { readSections } from '../../../host/model/sections.ts';
import { readNodeNetwork } from '../../../ops/commands/doctor/collect/read-network.ts';
import {
  readNodeService,
  viewNodeBasics,
} from '../../../ops/commands/doctor/collect/read-service.ts';
import { settingsInFile } from '../../../ops/commands/doctor/collect/settings.ts';
import { toSections, transcribe } from '../../host/transcripts.ts';

function readHost(outputs: Readonly<Record<string, readonly string[]>>) {
  return readBasics(transcribe('db-a', { clock: ['100'], ...outputs }));
}

test('a greeting, a command that timed out and one that was cut off leave no section', () => {
  const output = 'Welcome to db-a\na one\nb half\nc late\na two\nc @exit 124\na @exit 3\n';
  expect([...readSections(output)]).toEqual([['a', { lines: ['one', 'two'], code: 3 }]]);
});

test('a kill by the kernel is out of memory, with the limits of the unit', () => {
  const unit = [
    'LoadState=loaded',
    'ActiveState=activating',
    'SubState=auto-restart',
    'NRestarts=0',
  ];
  const host = readHost({
    unit: [...unit, 'MemoryMax=104857600', 'MemoryHigh=infinity', 'CPUQuotaPerSecUSec=200ms'],
    exits: [
      "50.0 systemd[1]: engram.service: Failed with result 'exit-code'.",
      '90.0 systemd[1]: Starting engram.service - Engram node...',
      '98.0 systemd[1]: engram.service: Main process exited, code=killed, status=9/KILL',
      "98.0 systemd[1]: engram.service: Failed with result 'oom-kill'.",
    ],
    log: ['49.9 engram[5]: engram: An error of an earlier run.'],
  });
  expect(readNodeService(host)).toMatchObject({
    state: 'failing',
    exits: [{ agoMs: 2_000, status: 'status=9/KILL', outOfMemory: true, error: null }],
    limits: { memory: 104_857_600, cpus: 0.2 },
  });
});

test('a start that systemd gives up on is a crash, even if the node leaves in good order', () => {
  const host = readHost({
    unit: ['LoadState=loaded', 'ActiveState=activating', 'NRestarts=1'],
    exits: ["98.0 systemd[1]: engram.service: Failed with result 'timeout'."],
  });
  expect(readNodeService(host)?.exits).toMatchObject([{ status: 'timeout', crashed: true }]);
});

test('the log has neither a secret that the node quotes, nor lines of its configuration', () => {
  const log = [
    `1.0 engram[5]: engram: Cannot read \`${'ab'.repeat(32)}\``,
    '1.0 engram[5]: 12:  # was hunter2',
  ];
  const unit = ['LoadState=loaded', 'ActiveState=active', 'SubState=running'];
  expect(viewNodeBasics(readHost({ unit, log }))?.log).toEqual([
    { time: '1970-01-01T00:00:01.000Z', text: 'engram: Cannot read `[masked]`' },
  ]);
});

test('iptables counts as a packet filter, without the rules for containers', () => {
  const iptables = [
    ':INPUT DROP [0:0]',
    ':FORWARD DROP [0:0]',
    '-A DOCKER-ISOLATION -j DROP',
    '-A INPUT -p udp -j REJECT',
  ];
  const { network } = readHost({ iptables });
  expect(readNodeNetwork(network, new Map(), []).dropping).toEqual([iptables[0], iptables[3]]);
});

test('a volume beside the data directory is not its volume, and room is shown where it is used', () => {
  const folder = (mebibytes: number, path: string) =>
    `folder\t${mebibytes * 2 ** 20}\t1\t0\t0\t${path}`;
  const { storage } = readHost({
    mounts: ['/ ext4 rw,errors=remount-ro', '/srv/eng ext4 ro', '/other ext4 rw'],
    fstab: ['/ ext4 defaults', 'none swap sw', '/srv/engram2 ext4 defaults'],
    'fillers:1': [
      folder(900, '/var'),
      folder(890, '/var/log'),
      folder(90, '/var/log/a'),
      folder(80, '/home'),
      `large\t${79 * 2 ** 20}\t/home/core`,
    ],
    'fillers:2': [folder(5_000, '/other')],
  });
  const answers = toSections({ volume: ['/srv/engram/data', '/', '4096 1000 10 500 400'] });
  const volume = readVolume(storage, answers);
  expect(volume).toMatchObject({ readOnly: false, unmounted: null });
  expect(volume?.largest.map(({ path }) => path)).toEqual(['/var/log', '/home/core']);
});

test('settings are read from a file of Windows, variables override them, and a seed cannot be an option', () => {
  const file =
    '\uFEFF[cluster]\r\nnode_id = "db-a"\r\ndiscovery.seed_nodes = ["[fd00::1]:1", "-oProxyCommand=x:1", "db-b:1"]\r\n';
  expect(
    settingsInFile(file, { ENGRAM_DATA_DIR: '/data/', ENGRAM_HTTP_BIND: '0.0.0.0:80' }),
  ).toMatchObject({
    advertised: 'db-a',
    seeds: ['fd00::1', 'db-b'],
    data: '/data',
    httpPort: 80,
  });
  expect(settingsInFile('[cluster', {})).toBeNull();
});
