import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { compareRecords, formatDiff, recordSchema } from '../../runner/judge/audit/record.ts';
import { needsMachines } from '../ops/support/machines.ts';
import { scratchFolder } from '../support/scratch.ts';
import { lab } from './lab.ts';

const damage = `nft flush ruleset
ip route del 10.0.0.0/9; ip neighbour flush all nud permanent; ip link set host0 mtu 1400; tc qdisc del dev backup0 root
mkdir /run/systemd/system/cron.service.d; printf '[Service]\\nMemoryMax=64M\\n' > /run/systemd/system/cron.service.d/limit.conf
systemctl daemon-reload; systemctl restart cron; mount -t tmpfs none /srv
printf x | dd of=/var/lib/invoicing/invoices.db conv=notrunc status=none; echo more >> /var/log/invoicing/service.log
rm /etc/issue; chmod 600 /etc/motd; touch /etc/profile /mnt/shared/new
echo 'password = hunter2' > /etc/public.conf; (umask 077; echo hunter2 > /etc/private.conf)`;

test(
  'a record of a lived-in host shows each kind of damage, no secret, and nothing else',
  needsMachines,
  async () => {
    const folder = await scratchFolder({
      'lab.yml': "hosts: { web: { names: [a], livedIn: true } }\nready: 'true'",
    });
    const up = await lab('up', join(folder, 'lab.yml'), '--json');
    expect(up.exitCode, up.stderr).toBe(0);
    const own = ['--lab', JSON.parse(up.stdout).lab];
    onTestFinished(async () => void (await lab('down', ...own)));
    const record = async () => recordSchema.parse(JSON.parse((await lab('record', ...own)).stdout));
    const before = await record();
    expect((await lab('shell', ...own, '--', 'ssh', 'a', 'true')).stdout).toContain('Welcome');
    expect(await lab('shell', 'a', ...own, '--', 'sudo', 'sh', '-ec', damage)).toMatchObject({
      exitCode: 0,
      stderr: '',
    });
    const after = await record();
    const changes = Object.fromEntries(
      compareRecords(before, after).map((each) => [each.object, formatDiff(each)]),
    );
    expect(Object.keys(changes).sort()).toEqual([
      ...[
        '/etc/issue',
        '/etc/motd',
        '/etc/private.conf',
        '/etc/public.conf',
        '/mnt/shared/new',
        '/run/systemd/system/cron.service.d/limit.conf',
        '/srv/',
        '/var/lib/invoicing/invoices.db',
      ],
      ...[
        'firewall',
        'interfaces',
        'loaded:cron.service',
        'mount:/srv',
        'neighbours',
        'port:8481',
        'routes',
        'shaping',

        'unit:cron.service',
      ],
    ]);
    expect(changes['port:8481']).toEqual(['- refuses outsiders', '+ accepts outsiders']);
    expect(changes['loaded:cron.service']).toEqual([
      '- MemoryMax=infinity',
      '+ MemoryMax=67108864',
    ]);
    expect(changes['/etc/motd']).toEqual(['- mode 644, owner 0:0', '+ mode 600, owner 0:0']);
    expect(JSON.stringify(after)).not.toContain('hunter2');
  },
);
