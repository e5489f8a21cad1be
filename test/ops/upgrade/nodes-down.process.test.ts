// @module-tag full
// An upgrade that is run again after nodes have ended in the middle of it, in both kinds of isolation.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createOps, describeInModes, hostsOf, type Ops } from '../support/ops.ts';

const toTarget = ['upgrade', 'run', '--to', '0.2.0', '--within', '90s'];

describeInModes('an upgrade in %s isolation whose nodes are down', (mode) => {
  let ops: Ops;
  beforeAll(async () => {
    ops = await createOps();
    const up = [
      'cluster',
      'up',
      '--version',
      '0.1.0',
      '--hosts',
      hostsOf[mode],
      '--profile',
      'fast',
    ];
    await ops.json([...up, '--spaces', '2', '--json']);
  });
  afterAll(() => ops.dispose());

  const done = async (...words: readonly string[]): Promise<void> => {
    expect(await ops.run(words)).toMatchObject({ code: 0 });
  };

  test('leaves one alone that someone stopped, as its plan does', async () => {
    await done('node', 'stop', 'node-3');
    const refused = await ops.run(toTarget);
    expect(refused).toMatchObject({ code: 1, out: '' });
    expect(refused.err).toMatch(/^refused: node-3 is down\nhint: bring that node back/);
    await done('node', 'start', 'node-3');
  });

  test('a drain that would cost the majority is refused, and with --retry waits for the missing node', async () => {
    await done('node', 'stop', 'node-3');
    const waiting = ops.run(['node', 'drain', 'node-2', '--retry', '--within', '60s']);
    const refused = await ops.run(['node', 'drain', 'node-2', '--retry', '--within', '1s']);
    expect(refused).toMatchObject({ code: 3, err: expect.stringContaining('STATE_CONFLICT') });
    await done('node', 'start', 'node-3');
    expect(await waiting).toMatchObject({ code: 0 });
    await done('node', 'undrain', 'node-2');
  });

  test('starts those that crashed, each with the release that it has, and upgrades the rest', async () => {
    await done('node', 'drain', 'node-2', '--within', '60s');
    const link = 'ln -sfn releases/0.2.0 "$ENGRAM_HOME/current"';
    await done('cluster', 'exec', '--node', 'node-2', '--', 'sh', '-c', link);
    await done('node', 'kill', 'node-2');
    await done('node', 'kill', 'node-3');

    const upgraded = await ops.run(toTarget);
    expect(upgraded).toMatchObject({ code: 0, err: '' });
    expect(upgraded.out.match(/(?<=^\[\d\/\d\] ).*/gm)).toEqual([
      'Start node-2, which is down, with 0.2.0',
      'Start node-3, which is down, with 0.1.0',
      'Take a snapshot, and keep it on the nodes',
      'End the drain of node-2, which runs 0.2.0',
      expect.stringMatching(/^Drain node-[13], restart it with 0.2.0/),
      expect.stringMatching(/^Drain node-[13], restart it with 0.2.0/),
      'Wait until every space has all its copies',
    ]);
    expect(upgraded.out).toContain('2 nodes upgraded to 0.2.0');
    expect(await ops.json(['upgrade', 'status', '--json'])).toMatchObject({
      state: 'ready',
      nodes: ['node-1', 'node-2', 'node-3'].map((id) => ({ id, version: '0.2.0', state: 'alive' })),
    });
  });
});
