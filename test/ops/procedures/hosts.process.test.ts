// @module-tag full
// What the pages of the procedures promise, on one cluster after the other.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createOps, describeInModes, hostsOf, type Ops } from '../support/ops.ts';

describeInModes('on %s hosts', (mode) => {
  let ops: Ops;
  beforeAll(async () => {
    ops = await createOps({ ENGRAM_TEST_HOSTS: hostsOf[mode] });
    const shape = ['--version', '0.2.0', '--spare', '1', '--spaces', '1', '--keys'];
    await ops.json(['cluster', 'up', ...shape, '--profile', 'fast', '--json']);
  });
  afterAll(() => ops.dispose());

  const prelude = `exec 2>&1
backups=file:///mnt/backups
o() { engram-ops "$@"; }
put() { o api POST /memories/remember --space space-0 --retry --body "{\\"id\\": \\"$1\\", \\"content\\": \\"x\\"}" > /dev/null; }
found() { o api GET "/memories/$1" --space space-0 --retry --status; }
await() { for _ in $(seq 120); do "$@" > /dev/null 2>&1 && return; sleep 0.5; done; return 1; }`;

  async function run(script: string, code = 0): Promise<string> {
    const ran = await ops.run(['cluster', 'exec', '--', 'bash', '-ec', `${prelude}\n${script}`]);
    expect(ran.code, ran.out + ran.err).toBe(code);
    return ran.out;
  }

  test('an addition that has timed out says so, leaves no mark, and continues', async () => {
    const stopped = await run('o node add node-4 --within 1ms', 3);
    expect(stopped).toMatch(/stopped in step 2 of 5.*hint: run the same command again/s);
    await run('o maintenance check --all; o node add node-4 --within 90s');
  });

  test('a removed node is stopped when it starts again, and comes back as the page says', async () => {
    await run('put kept; o node remove node-4');
    expect(await run('o node remove node-4')).toContain('Nothing to do: node-4 has left');
    await run(`ssh node-4 sudo systemctl start engram
has_stopped() { ! ssh node-4 systemctl is-active engram; }; await has_stopped`);
    expect(await run('o node list')).toBe('node-1\nnode-2\nnode-3\n');
    expect(await run('o node add node-4 --dry-run', 1)).toContain('from before it was removed');
    const startsAndIsStopped = `ssh node-4 sudo systemctl start engram
has_stopped() { ! ssh node-4 systemctl is-active engram; }; await has_stopped; o node list`;
    const emptied = 'ssh node-4 sudo mv /var/lib/engram/data /var/lib/engram/data.removed';
    expect(await run(`${emptied}; ${startsAndIsStopped}`)).not.toContain('node-4');
    const back = await run('o node add node-4 --within 90s; o node remove node-4');
    expect(back).toContain('node-4 added');
    // The admission has ended with the second removal.
    expect(await run(`${emptied}-again; ${startsAndIsStopped}`)).not.toContain('node-4');
  });

  test('the marks of a killed command stop no other command on the same machine', async () => {
    await run(`is_marked() { ! o maintenance check node-3; }
engram-ops node restart-all > /dev/null & await is_marked; kill -KILL $!; wait $! || true
o maintenance list | grep '^expired: node-3'; await o health; o node restart-all; o maintenance check --all`);
  });

  test('of two upgrades of one node that begin at once, one works', async () => {
    const upgrade = 'o upgrade run --to 0.3.0 --only node-2';
    const both = await run(`${upgrade} & ${upgrade} & wait; o maintenance check --all`);
    expect(both.match(/^\[\d\/\d\] Drain node-2/gm)).toHaveLength(1);
    expect(both).toMatch(/^refused: /m);
    expect(both).toContain('0.3.0 runs on 1 of 3 nodes, and not on node-1 and node-3');
  });

  test('the snapshot that finalizing exports leads back to the old release', async () => {
    expect(await run('o upgrade run --to newest')).toContain('2 nodes upgraded to 0.3.0');
    const finalized = await run('o upgrade finalize --destination "$backups"; put later');
    const [snapshot] = /snap_[\d_]+/.exec(finalized) ?? [];
    const after =
      await run(`each() { for node in node-1 node-2 node-3; do ssh $node "$1" > /dev/null; done; }
each 'sudo systemctl stop engram'
each 'sudo ln -sfn releases/0.2.0 /opt/engram/current'
each "sudo engram restore --source $backups --snapshot ${snapshot}"
each 'sudo systemctl start engram'
await o health; found kept; found later || true; o upgrade status --json`);
    const [kept, later, status = ''] = after.trim().split('\n');
    expect([kept, later]).toEqual(['200', '404']);
    expect(JSON.parse(status)).toMatchObject({ state: 'finalized', cluster_version: '0.2.0' });
  });
});
