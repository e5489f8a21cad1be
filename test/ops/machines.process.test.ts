// A cluster on whole Debian machines: what an operator meets there, and that the stand-ins of other hosts behave the same.
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { waitUntil } from '../../scripts/processes/wait-until.ts';
import { needsMachines } from './support/machines.ts';
import { createOps, type Ops } from './support/ops.ts';

const three = ['--nodes', '3', '--profile', 'fast', '--keys', '--tls'];
const onMachines = { ENGRAM_TEST_HOSTS: 'machines' };

test('`npm run ops` can make machines', { ...needsMachines, tags: 'full' }, async () => {
  const inCheckout = execa({ cwd: join(import.meta.dirname, '../..') });
  const { stdout } = await inCheckout('npm', ['run', '-s', 'ops', '--', 'cluster', 'prepare']);
  expect(stdout).toContain('Machines are ready');
});

describe('on machines', { ...needsMachines, tags: 'full' }, () => {
  let ops: Ops;
  beforeAll(async () => {
    ops = await createOps(onMachines);
    await ops.run(['cluster', 'prepare']);
    await ops.json(['cluster', 'up', ...three, '--json']);
  });
  afterAll(() => ops.dispose());

  const operator = async (script: string) =>
    (await ops.run(['cluster', 'exec', '--', 'bash', '-c', script])).out;

  test('the operator is an ordinary person with nothing in the environment', async () => {
    expect(await operator('id -un; env | grep -c ENGRAM_C')).toBe('ops\n0\n');
    expect(await operator('engram-ops health | tail -n 1')).toBe('All checks passed\n');
  });

  test('a node that is killed stays down until someone starts it', async () => {
    await ops.run(['node', 'kill', 'node-2']);
    expect(await operator('ssh node-2 systemctl is-active --quiet engram || echo down')).toBe(
      'down\n',
    );
    expect(await operator('ssh node-2 sudo systemctl start engram && echo started')).toBe(
      'started\n',
    );
    await waitUntil(
      async () => (await ops.run(['cluster', 'status'])).out.split('serving').length === 4,
      30_000,
      'the supervisor to see it serve',
    );
  });

  test('a fault survives a restart of its node, and does not show where an operator looks', async () => {
    await ops.run(['fault', 'inject', 'clock-skew', '--node', 'node-3', '--by', '1234ms']);
    onTestFinished(async () => void (await ops.run(['fault', 'clear', '--all'])));
    const ask = (path: string) =>
      operator(`source ~/.config/engram-ops.env
      curl -fks --retry 30 --retry-delay 1 --retry-all-errors -H "Authorization: Bearer $ENGRAM_API_KEY" https://node-3:7432${path}`);
    const metrics = await ask('/metrics');
    expect(metrics).toContain('engram_');
    expect(metrics).not.toContain('__test__');
    await operator('ssh node-3 sudo systemctl restart engram');
    const faults = await ask('/__test__/faults');
    expect(JSON.parse(faults)).toMatchObject({ clock_offset_ms: 1234 });
    const seen = await operator(
      `ssh node-3 'sudo grep -r "" /etc/engram; systemctl cat engram; sudo journalctl -o cat'`,
    );
    expect(seen).toContain('faults = true');
    const recent = await operator('ssh node-3 sudo find /etc /var/lib -mmin -5');
    expect(recent).not.toMatch(/faults|test-node/);
    expect(seen).not.toMatch(/clock_offset_ms"?:1234|faults\.json|faults_file|__test__/);
  });

  test('a needed node that systemd has brought back counts as restarted, until its settings change', async () => {
    const restart = 'engram-ops node restart node-1 2>&1';
    const readPid = () => operator('ssh node-1 systemctl show engram -p MainPID --value');
    await operator('ssh node-3 sudo systemctl stop engram');
    await operator('ssh node-1 sudo systemctl kill -s KILL engram');
    await expect.poll(() => operator(`${restart} --dry-run`)).toContain('would cost the majority');
    const pid = await readPid();
    expect(await operator(restart)).toMatch(/^node-1 restarted\n.*not stopped again/);
    await operator('ssh node-1 sudo touch /etc/engram/engram.toml');
    expect(await operator(restart)).toMatch(/^refused.*takes effect at its next start/s);
    expect(await readPid()).toBe(pid);
    expect(await operator('engram-ops node restart node-3')).toBe('node-3 restarted\n');
  });

  test('stand-ins for ssh, sudo and systemctl say what the real ones say', {
    timeout: 180_000,
  }, async () => {
    const standIns = await createOps({ ENGRAM_TEST_HOSTS: 'namespaces' });
    onTestFinished(() => standIns.dispose());
    await standIns.json(['cluster', 'up', ...three, '--json']);
    for (const script of commands) {
      const words = ['cluster', 'exec', '--', 'bash', '-c', `${script}; echo "ended with $?"`];
      const [real, imitated] = [await ops.run(words), await standIns.run(words)];
      expect.soft({ script, out: imitated.out }).toEqual({ script, out: real.out });
    }
  });
});

const commands = [
  'ssh node-1 sudo id -u',
  'ssh node-1 systemctl is-enabled engram',
  'ssh node-1 grep node_id /etc/engram/engram.toml',
  "ssh node-1 'sudo cp /etc/engram/engram.toml /etc/engram/engram.toml.kept && ls /etc/engram/engram.toml.kept | wc -l'",
  'ssh node-1 readlink /opt/engram/current',
  'ssh node-1 sudo test -d /var/lib/engram/data',
  'ssh node-1 false',
  "ssh node-1 'cd && ls -A | grep -c engram'",
  'ssh node-2 sudo systemctl stop engram; ssh node-2 systemctl is-active engram',
  'ssh node-2 sudo systemctl start engram; ssh node-2 systemctl is-active engram',
  'ssh node-3 sudo systemctl disable --now engram 2>/dev/null; ssh node-3 systemctl is-enabled engram',
  'ssh node-3 sudo systemctl enable --now engram 2>/dev/null; ssh node-3 systemctl is-enabled engram',
  'ssh node-1 sudo journalctl -t engram -o cat -n 200 | jq -se \'all(.[]; has("timestamp"))\'',
  'ssh nobody true 2>/dev/null',
  'id -un; sudo id -un; ssh node-1 id -un',
  'ssh node-1 \'env | grep -E "^ENGRAM_(CONFIG|DATA_DIR|HOME|NODE|API_KEY)="\'',
  `ssh node-1 'export KEPT=1; sudo printenv KEPT; sudo -E printenv KEPT; sudo KEPT=2 printenv KEPT'`,
  'ssh node-1 test -e /var/lib/engram/data',
  'ssh node-1 ls /var/lib/engram',
  'ssh node-1 rm -r /var/lib/engram/data',
  'ssh node-1 cat /etc/engram/cluster-secret',
  'ssh node-1 cat /etc/engram/node.key',
  'ssh node-1 sudo cat /etc/engram/cluster-secret | wc -c',
  "ssh node-1 'echo >> /etc/engram/engram.toml'",
  "ssh node-1 'sudo echo >> /etc/engram/engram.toml'",
  'ssh node-1 ln -sfn releases/0.2.0 /opt/engram/current',
  "ssh node-1 'echo mine > ~/note && cat note'",
  'ssh node-1 sudo nft list tables',
  'ssh node-1 sudo engram data --json | jq -r .node_id',
  ...['stop', 'restart', 'kill', 'disable'].map((verb) => `ssh node-1 systemctl ${verb} engram`),
  'ssh node-1 systemctl is-active engram',
  // The shipped unit has no start limit.
  'for _ in 1 2 3 4 5 6; do ssh node-2 sudo systemctl restart engram || echo refused; done',
];

test('`kill -9` of the supervisor leaves no machine, and the next command nothing at all', {
  ...needsMachines,
  tags: 'full',
}, async () => {
  const ops = await createOps(onMachines);
  onTestFinished(() => ops.dispose());
  await ops.json(['cluster', 'up', '--nodes', '1', '--json']);
  const record = JSON.parse(await readFile(join(ops.home, 'engram', 'cluster.json'), 'utf8'));
  const groups = async () =>
    (await Promise.all(['', 'systemd', 'unified'].map(groupsIn)))
      .flat()
      .filter((name) => name.startsWith(`engram-${record.supervisor.pid}-`));
  expect(await groups()).not.toEqual([]);
  process.kill(record.supervisor.pid, 'SIGKILL');
  await waitUntil(async () => (await ops.processes()).length === 0, 20_000, 'all to be gone');
  const isSwept = async () => {
    await ops.run(['cluster', 'list']);
    return (await readdir(ops.home)).length + (await groups()).length === 0;
  };
  await waitUntil(isSwept, 20_000, 'folders and control groups to be gone');
});

async function groupsIn(tree: string): Promise<readonly string[]> {
  return await readdir(join('/sys/fs/cgroup', tree)).catch(() => []);
}
