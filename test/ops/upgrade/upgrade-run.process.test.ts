// @module-tag full
// The whole upgrade as one command, on a cluster of the older release that a client writes to.
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { scratchFolder } from '../../support/scratch.ts';
import { createOps, type Ops } from '../support/ops.ts';

let ops: Ops;
beforeAll(async () => {
  ops = await createOps();
  const up = ['cluster', 'up', '--version', '0.1.0', '--spaces', '2', '--profile', 'fast'];
  await ops.json([...up, '--json']);
});
afterAll(() => ops.dispose());

test('a release that there is not is refused before anything is touched', async () => {
  const refused = await ops.run(['upgrade', 'run', '--to', '7.0.0']);
  expect(refused).toMatchObject({ code: 2, out: '' });
  expect(refused.err).toContain('Unexpected --to `7.0.0`');
});

test('a node that would not start with the new release is refused by the plan and by the run', async () => {
  const edit = (script: string) =>
    ops.run([
      'cluster',
      'exec',
      '--',
      'ssh',
      'node-3',
      `sudo sed -i '${script}' /etc/engram/engram.toml`,
    ]);
  expect((await edit('s/^auth_mode/#&/')).code).toBe(0);
  for (const words of [['--dry-run'], []]) {
    const refused = await ops.run(['upgrade', 'run', '--to', '0.2.0', ...words]);
    expect(refused).toMatchObject({ code: 1, out: '' });
    expect(refused.err).toMatch(/node-3 would not start with 0.2.0.*`security.auth_mode`/s);
  }
  expect((await edit('s/^#auth_mode/auth_mode/')).code).toBe(0);
});

test('a drain that is not its own is refused by the plan and by the run', async () => {
  expect((await ops.run(['node', 'drain', 'node-2', '--within', '60s'])).code).toBe(0);
  for (const words of [['--dry-run'], []]) {
    const refused = await ops.run(['upgrade', 'run', '--to', '0.2.0', ...words]);
    expect(refused).toMatchObject({ code: 1, out: '' });
    expect(refused.err).toContain('node-2 is drained, perhaps for other work');
  }
});

test('under its mark, it begins with the node that is drained already, upgrades all, and no acknowledged write is lost', async () => {
  const history = join(await scratchFolder(), 'history.jsonl');
  const load = ['load', 'write', '--space', 'space-0', '--rate', '10', '--for', '5s'];
  const writing = ops.run([...load, '--history', history]);
  expect((await ops.run(['maintenance', 'begin', 'node-2', '--why', 'trial'])).code).toBe(0);

  const upgrade = ['upgrade', 'run', '--to', 'v0.2.0', '--within', '90s', '--during', 'trial'];
  const upgraded = await ops.run([...upgrade, '--json']);
  expect(upgraded, upgraded.err).toMatchObject({ code: 0 });
  expect(upgraded.err.trimEnd().split('\n')).toEqual([
    'note: Every node can go back until you finalize',
    expect.stringMatching(/^note: This run exports no snapshot/),
    'note: node-2 was drained before, and stays drained',
  ]);
  expect((await ops.run(['maintenance', 'end', 'node-2', '--why', 'trial'])).code).toBe(0);
  const { replaced, ...rest } = JSON.parse(upgraded.out) as { replaced: string[] };
  expect(rest).toEqual({ target: '0.2.0', started: [], finalized: false });
  expect(replaced[0]).toBe('node-2');
  expect(replaced.toSorted()).toEqual(['node-1', 'node-2', 'node-3']);

  expect(await ops.json(['upgrade', 'status', '--json'])).toMatchObject({
    state: 'ready',
    cluster_version: '0.1.0',
    nodes: ['node-1', 'node-2', 'node-3'].map((id) => ({ id, version: '0.2.0', state: 'alive' })),
  });
  expect((await writing).code).toBe(0);
  const judged = await ops.run(['history', 'verify', history, '--json']);
  expect(JSON.parse(judged.out)).toMatchObject({ lost: 0, contradicted: 0 });
});

test('a second run finds nothing to do, and makes it final when asked to', async () => {
  const again = await ops.run(['upgrade', 'run', '--to', '0.2.0', '--finalize']);
  expect(again).toMatchObject({
    code: 0,
    out: expect.stringMatching(/\nAll nodes run 0.2.0 already. Finalized: nodes can no longer go /),
  });
  expect(await ops.json(['upgrade', 'status', '--json'])).toMatchObject({
    state: 'finalized',
    cluster_version: '0.2.0',
  });
});
