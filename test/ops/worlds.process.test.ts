// @module-tag full
// Test clusters with other names, the operator's shell, and machines that reboot.
import { execa } from 'execa';
import { describe, expect, onTestFinished, test } from 'vitest';
import { needsMachines } from './support/machines.ts';
import { createOps, describeInModes, hostsOf } from './support/ops.ts';

type World = { shell: string; operator_shell: string; spaces: string[]; spares: string[] };

async function createSite(variables: Readonly<Record<string, string>>) {
  const owner = execa('cat', { reject: false });
  const ops = await createOps({ ...variables, ENGRAM_TEST_REUSE_WHILE: String(owner.pid) });
  onTestFinished(async () => {
    await ops.dispose();
    owner.kill();
  });
  const behind = (prefix: string) => async (script: string) => {
    const ran = await ops.shell(`${prefix} bash -ec '${script.replaceAll("'", `'\\''`)}'`);
    expect(ran.code, ran.out + ran.err).toBe(0);
    return ran.out;
  };
  const up = async (words: string) => {
    const world = await ops.json<World>(['cluster', 'up', '--json', ...words.split(' ')]);
    return { ...world, tester: behind(world.shell), operator: behind(world.operator_shell) };
  };
  const down = async () => expect((await ops.run(['cluster', 'down'])).code).toBe(0);
  return { ops, up, down };
}

const names = '--names kv10,mem3.prod.example,kv1,new.prod.example --spare 1';
const machines = { ENGRAM_TEST_HOSTS: 'machines' };

describeInModes('a cluster with given names (%s)', (mode) => {
  test('is known to the operator as a real one is', async () => {
    const { up } = await createSite({ ENGRAM_TEST_HOSTS: hostsOf[mode] });
    const { operator, spaces, spares } = await up(`${names} --seed 1 --keys --tls --profile fast`);
    expect(spares).toEqual(['new.prod.example']);
    expect(await operator('engram-ops api GET /cluster/spaces')).toContain(spaces[0]);
    expect(await operator('ssh mem3.prod.example systemctl is-active engram')).toBe('active\n');
    expect(await operator('engram-ops fault list 2>&1 || true')).toContain('No cluster is running');
  });
});

describe('machines', needsMachines, () => {
  test('serve a later cluster with other names, and hide the test from the operator', async () => {
    const { up, down } = await createSite(machines);
    const first = await up('--seed 3 --nodes 3 --spare 1 --tls --data-volume yes');
    const identity = await first.tester('touch /run/scenario/note; cat /etc/machine-id');
    expect(await first.operator('find /run/scenario /run/engram-ops -mindepth 1')).toBe('');
    expect(await first.operator('engram-ops fault list 2>&1 || true')).toContain('No cluster is');
    expect(await first.tester(`ssh ${first.spares[0]} df -h /var/lib/engram`)).toContain('256M');
    await first.tester(`ssh ${first.spares[0]} sudo sed -i /operator/d /etc/hosts`);
    await down();

    const { tester, operator } = await up(`${names} --keys --tls --spaces 2`);
    expect(await tester('ls /run/scenario; cat /etc/machine-id')).toBe(identity);
    expect(await operator('ssh mem3.prod.example hostname')).toBe('mem3.prod.example\n');
    expect(await operator('ssh kv1 df -h /var/lib/engram')).not.toContain('256M');
    await operator('ssh new.prod.example getent hosts operator');
    expect(await operator('engram-ops doctor')).toContain('No problem found');
    await operator('engram-ops node add new.prod.example');
    expect(await operator('engram-ops doctor --node new.prod.example')).toContain('No problem');
  }, 120_000);

  test('reboot with their disk, volume and enabled units, and stay off until they are booted', async () => {
    const { ops, up, down } = await createSite(machines);
    const { tester } = await up('--names db-a --data-volume yes --spaces 1');
    const boot = 'ssh db-a cat /proc/sys/kernel/random/boot_id';
    const state = async () => (await ops.run(['cluster', 'status', '--json'])).out;
    const before = await tester(boot);
    await tester(`ssh db-a sudo nft add table inet left
      echo 'none /srv tmpfs size=7m' | ssh db-a sudo tee -a /etc/fstab
      ssh db-a sudo systemctl reboot || true`);
    await expect
      .poll(() => tester(`${boot} || printf %s '${before}'`), { timeout: 40_000, interval: 500 })
      .not.toBe(before);
    await expect.poll(state, { timeout: 20_000 }).toContain('"serving"');
    expect(await tester('ssh db-a sudo nft list tables')).toBe('');
    expect(await tester('ssh db-a df -h /srv /var/lib/engram')).toMatch(/7\.0M.*256M/s);
    expect(await tester('engram-ops api GET /cluster/spaces')).toContain('space-0');

    await tester('ssh db-a sudo systemctl poweroff || true');
    await expect
      .poll(() => tester('curl -sm 1 http://db-a:7432/health >/dev/null || echo $?'), {
        timeout: 30_000,
      })
      .toBe('28\n');
    expect((await ops.run(['node', 'start', 'db-a'])).err).toContain('engram-ops node boot db-a');
    expect(await tester('engram-ops node boot db-a')).toBe('db-a is on\n');
    await expect.poll(state, { timeout: 20_000 }).toContain('"serving"');
    expect((await ops.run(['cluster', 'exec', '--node', 'db-a', 'hostname'])).out).toBe('db-a\n');
    await down();
    await ops.expectNothingLeft();
  }, 120_000);

  test('with monitoring tell the operator where it is', async () => {
    const { up } = await createSite(machines);
    const { operator } = await up('--names mem3.prod.example --monitoring --tls');
    await operator('engram-ops alert list');
    expect(await operator('engram-ops doctor || true')).not.toMatch(/Not checked|scrape/);
  }, 120_000);
});
