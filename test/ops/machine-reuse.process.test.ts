// @module-tag full
// Machines that serve one cluster after the other: the second finds nothing of the first.
import { execa } from 'execa';
import { describe, expect, onTestFinished, test } from 'vitest';
import { needsMachines } from './support/machines.ts';
import { createOps } from './support/ops.ts';

async function createSite() {
  const owner = execa('cat', { reject: false });
  const ops = await createOps({
    ENGRAM_TEST_HOSTS: 'machines',
    ENGRAM_TEST_REUSE_WHILE: String(owner.pid),
  });
  onTestFinished(async () => {
    await ops.dispose();
    owner.kill();
  });
  const operator = async (script: string) => {
    const ran = await ops.run(['cluster', 'exec', '--', 'bash', '-ec', script]);
    expect(ran.code, ran.err).toBe(0);
    return ran.out;
  };
  return {
    ...{ ops, owner, operator },
    up: (...words: string[]) => ops.json(['cluster', 'up', '--nodes', '1', '--json', ...words]),
    down: async () => expect((await ops.run(['cluster', 'down'])).code).toBe(0),
    /** Differs after every boot. */
    boot: () => operator('ssh node-1 cat /etc/machine-id'),
    phases: async () =>
      (await ops.json<{ phase: string }[]>(['cluster', 'list', '--json'])).map((one) => one.phase),
  };
}

const traces = `for HOST in '' 'ssh node-1'; do
  $HOST sudo find /etc /home /mnt /opt /root /run /tmp /var | grep /left- || true
  $HOST sudo nft list tables
  $HOST pgrep -x tail || true
  $HOST sudo journalctl -q -o cat -t left
done
engram-ops api GET /cluster/spaces | grep -o left-space | uniq`;

const full = { tags: 'full' };

describe('machines that are used again', needsMachines, () => {
  test('have no files, processes, packet filters, log lines or data of the cluster before', async () => {
    const { ops, up, down, boot, operator, phases } = await createSite();
    await up('--keys', '--tls', '--version', '0.2.0');
    const first = await boot();
    await operator(`for HOST in '' 'ssh node-1'; do
      $HOST sudo touch /etc/engram/left-1 /home/ops/left-2 /mnt/backups/left-3 /run/left-4 /tmp/left-5
      $HOST sudo nft add table inet left
      echo 'setsid -f tail -f /dev/null > /dev/null 2>&1' | $HOST sh
      $HOST logger -t left line
    done
    engram-ops api POST /spaces --body '{"id": "left-space"}'`);
    await expect.poll(async () => (await operator(traces)).trim().split('\n')).toHaveLength(17);
    await down();
    expect(await phases()).toEqual(['idle']);
    expect((await ops.run(['health'])).err).toContain('No cluster is running');

    await up();
    expect(await boot()).toBe(first);
    expect(await operator(traces)).toBe('');
    expect(await operator('ssh node-1 "ls /etc/engram; engram --version"')).toBe(
      'engram.toml\nengram 0.3.0\n',
    );
  });

  test.each([
    'useradd somebody',
    'rm /usr/bin/jq',
    'chmod 700 /usr/share',
    'sh -c "rm -r /usr/share/bash-completion && mkdir /usr/share/bash-completion"',
    'touch /etc/systemd/system/other.service',
    'systemctl stop cron',
    'mount -t tmpfs none /srv',
    'ip link set host0 mtu 1400',
    'ip address add 10.0.1.99/32 dev host0',
    'ip route add blackhole 10.0.1.77 table 7',
    'tc qdisc add dev host0 root pfifo',
    'systemctl mask --runtime engram',
    'systemd-run --on-active=1h true',
  ])('are not those on which root ran `%s`', full, async (change) => {
    const { ops, up, down, operator } = await createSite();
    await up('--no-start');
    await operator(`ssh node-1 'sudo ${change}'`);
    await down();
    await ops.expectNothingLeft();
  });

  test('have as many hosts as the new cluster', full, async () => {
    const { up, down, phases } = await createSite();
    await up('--no-start');
    await down();
    await up('--no-start', '--spare', '1');
    expect(await phases()).toEqual(['idle', 'running']);
  });

  test('end with their owner, idle or not', full, async () => {
    const { ops, owner, up, down } = await createSite();
    await up('--no-start');
    await down();
    await up('--no-start', '--spare', '1');
    owner.kill('SIGKILL');
    await ops.expectNothingLeftWithin(20_000);
  });

  test('need an owner that exists', async () => {
    const { ops } = await createSite();
    const { code, err } = await ops.run(['cluster', 'up', '--reuse-while', 'self']);
    expect([code, err]).toEqual([2, expect.stringContaining('expected the pid of a process')]);
    await ops.expectNothingLeft();
  });
});
