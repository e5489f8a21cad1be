import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { makeCluster } from '../../cluster/node/live-cluster.ts';
import { root } from '../support/ops.ts';

test('`api --retry` waits for a stalled founder, but not for a surplus one to go', async () => {
  const cluster = await makeCluster(3);
  onTestFinished(() => cluster.destroy());
  await cluster.start();
  await cluster.waitForAlive(3);
  const [asked, stalled] = [cluster.node(0), cluster.node(2)];
  const run = execa({ cwd: root, reject: false, env: { CLUSTER_NODES: asked.url } });
  const initialize = (count: number) =>
    run`ops/bin/engram-ops api POST /cluster/initialize --retry --body ${`{"expected_nodes": ${count}}`}`;

  const { stderr } = await initialize(1);
  expect(stderr).toContain('STATE_CONFLICT');
  expect(stderr).not.toContain('trying again');

  stalled.signal('SIGSTOP');
  await cluster.waitForAlive(2, [asked]);
  const waiting = initialize(3);
  waiting.stderr.once('data', () => stalled.signal('SIGCONT'));
  expect(await waiting).toMatchObject({
    exitCode: 0,
    stderr: expect.stringContaining('trying again'),
    stdout: expect.stringMatching(/"nodes": ?3/),
  });
});
