// @module-tag full
// Marks, edits and restarts on one cluster.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createOps, describeInModes, hostsOf, type Ops } from '../support/ops.ts';

const config = '/etc/engram/engram.toml';

describeInModes('on %s hosts', (mode) => {
  let ops: Ops;
  beforeAll(async () => {
    ops = await createOps({ ENGRAM_TEST_HOSTS: hostsOf[mode] });
    await ops.json(['cluster', 'up', '--spaces', '2', '--keys', '--profile', 'fast', '--json']);
  });
  afterAll(() => ops.dispose());

  /** As an operator who has named one node of a real cluster. `o` stands for engram-ops. */
  async function run(script: string, code = 0): Promise<string> {
    const prelude =
      'o() { ENGRAM_HOST_FOLDERS=$ENGRAM_OPS_HOME/$ENGRAM_CLUSTER CLUSTER_NODES=node-1 env -u ENGRAM_CLUSTER engram-ops "$@"; }';
    const ran = await ops.run([
      'cluster',
      'exec',
      '--',
      'sh',
      '-ec',
      `${prelude}; exec 2>&1; ${script}`,
    ]);
    expect(ran.code, ran.out + ran.err).toBe(code);
    return ran.out;
  }
  const isDrained = async (node: string) =>
    JSON.parse(await run(`o node show ${node} --json`)).draining;

  test('the address comes from the cluster or from ssh', async () => {
    expect(await run('o node address node-2; o node address node-2 --ssh')).toMatch(
      /^([\d.]+\n)\1$/,
    );
  });

  test('a key is validated, set twice, and reverted to the same bytes', async () => {
    const before = await run(`ssh node-2 cat ${config}`);
    const set = 'o node config set node-2 log.level';
    expect(await run(`${set} loud`, 1)).toMatch(/^refused: node-2 would not start/);
    expect(
      await run(
        `${set} warn --dry-run; ${set} warn; ${set} warn; o node config get node-2 log.level`,
      ),
    ).toMatch(/would change: .*\nchanged: .*\nunchanged: .*\nwarn\n$/s);
    await run('o node config revert node-2 log.level');
    expect(await run(`ssh node-2 cat ${config}`)).toBe(before);
  });

  test('undoing both tries of an edit leaves an earlier edit of the same key', async () => {
    const set = 'o node config set node-2 log.level';
    await run(`${set} error; ${set} debug; ${set} debug`);
    expect(
      await run(`${set} debug --revert; ${set} debug --revert; o node config get node-2 log.level`),
    ).toMatch(/\nreverted: .*\nunchanged: .*\nerror\n$/);
    await run(`${set} error --revert`);
  });

  test('an edit keeps link, mode and encoding, and notices that it was put back', async () => {
    const write = `printf '# Ansible managed\\n# \\351\\nold\\n' | ssh node-2 sudo tee /etc/engram/real > /dev/null`;
    const edit = 'o node edit node-2 /etc/engram/link --line old --with new';
    await run(`${write}; ssh node-2 'cd /etc/engram; sudo chmod 640 real; sudo ln -s real link'`);
    expect(await run(edit)).toMatch(/^-old\n\+new\nchanged: .*\nwarning: .*Ansible/);
    expect(await run(`ssh node-2 'cd /etc/engram; stat -c %a,%s real; tail -1 real'`)).toBe(
      '640,26\nnew\n',
    );
    expect(await run(`${write}; ${edit}`, 1)).toMatch(/^put back: \/etc\/engram\/link on node-2/);
    await run(`${edit} --again; ${edit} --revert; ${edit}`);
  });

  test('a revert removes the file and the folder that the edit created', async () => {
    const edit = 'o node edit node-2 /etc/engram/new.d/a.conf';
    await run(`${edit} --append a; ${edit} --revert; ssh node-2 test ! -e /etc/engram/new.d`);
  });

  test('a mark stops all but its own work', async () => {
    await run(
      'o maintenance begin node-2 --why disk; o maintenance begin node-2 --why disk; o maintenance end node-2 --why other',
    );
    for (const command of [
      'maintenance begin --all --why other',
      'node drain node-2',
      'node restart node-2',
      'upgrade run --to 0.3.0',
    ])
      expect(await run(`o ${command}`, 1)).toMatch(
        /^refused: under maintenance: node-2 by \S+ until \S+: disk\n/,
      );
    expect(await run('o node restart node-1', 1)).toMatch(
      /^refused: .*node-2 is under maintenance/,
    );
    expect(await run('o node restart node-1 --during disk')).toBe('node-1 restarted\n');
    expect(await isDrained('node-1')).toBe(false);
    expect(
      await run(
        'o maintenance begin node-2 --why disk --for 1ms; o maintenance check --all; o maintenance list',
      ),
    ).toContain('expired: node-2');
  });

  test('a procedure leaves a mark that it did not set, even one with its own reason', async () => {
    const why = "'upgrade to 0.3.0'";
    await run(`o maintenance begin node-2 --why ${why}`);
    for (const during of [`--during ${why}`, '']) {
      await run(`o upgrade run --to 0.3.0 ${during}`);
      expect((await run('o maintenance list')).match(/^under maintenance: \S+/gm)).toEqual([
        'under maintenance: node-2',
      ]);
    }
    expect(await run(`o maintenance end node-2 --why ${why}`)).toBe('ended: node-2\n');
  });

  test("a restart leaves somebody else's drain", async () => {
    await run('o node drain node-2 --retry; o node restart node-2');
    expect(await isDrained('node-2')).toBe(true);
    await run('o node undrain node-2');
  });

  test('a node that exits again shows its error, and the next restart ends the drain', async () => {
    await run(
      'ssh node-2 sudo cp /etc/engram/api_keys.json /etc/engram/keys; echo broken | ssh node-2 sudo tee /etc/engram/api_keys.json',
    );
    expect(await run('o node restart node-2', 1)).toMatch(/node-2 did not come back.*api_keys/s);
    expect(await run('o node restart node-3', 1)).toMatch(/^refused: .*majority.*node-2 is down/);
    await run(
      'ssh node-2 sudo cp /etc/engram/keys /etc/engram/api_keys.json; o node restart node-2',
    );
    expect(await isDrained('node-2')).toBe(false);
  });

  test('a refused key is not taken for a node that is down', async () => {
    expect(await run('export ENGRAM_API_KEY=wrong; o node restart node-1', 1)).toMatch(
      /^refused: cannot tell/,
    );
  });

  test('one of two errors can be fixed, and a serving node is not stopped with the other', async () => {
    await run(`printf '[log]\\nlevel = "loud"\\nlevle = 1\\n' | ssh node-3 sudo tee -a ${config}`);
    expect(await run('o node config set node-3 log.level info')).toContain('another error');
    expect(await run('o node restart node-3', 1)).toMatch(/^refused: .*would not start/);
    await run('o node config unset node-3 log.levle');
  });

  test('marks and the restart of a frozen node work while no node answers', async () => {
    await run('for n in 1 2 3; do engram-ops node kill node-$n; done');
    expect((await run('o maintenance begin --all --why restore')).match(/^marked/gm)).toHaveLength(
      3,
    );
    await run('o maintenance check node-3', 1);
    await run(
      'o maintenance end --all --why restore; engram-ops node start node-1; engram-ops node pause node-1',
    );
    expect(JSON.parse(await run('o node restart node-1 --json 2> /dev/null'))).toMatchObject({
      restarted: true,
      reason: 'it is frozen',
    });
  });
});
