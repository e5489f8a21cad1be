import { expect, onTestFinished, test } from 'vitest';
import { scratchFolder } from '../support/scratch.ts';
import { createOps, type Up } from './support/ops.ts';

test('commands work on the pinned cluster, and change no other', {
  timeout: 90_000,
}, async () => {
  const ops = await createOps();
  onTestFinished(() => ops.dispose());
  const { nodes } = await ops.json<Up>([
    'cluster',
    'up',
    '--nodes',
    '1',
    '--profile',
    'fast',
    '--json',
  ]);
  const script = `exec 2>&1; unset ENGRAM_CLUSTER; export XDG_CONFIG_HOME=$1 CLUSTER_NODES=$2
create() { engram-ops api POST /spaces --body "{\\"id\\": \\"$1\\"}" >/dev/null; echo "$1: $?"; }
engram-ops config pin; create ours
(export ENGRAM_CLUSTER_ID=another-cluster; create theirs; engram-ops config pin; echo "pin: $?")
engram-ops api GET /cluster/spaces`;
  const { out } = await ops.run([
    'cluster',
    'exec',
    '--',
    'bash',
    '-c',
    script,
    'bash',
    await scratchFolder(),
    `${nodes[0]?.url}`,
  ]);
  expect(out).toMatch(
    /is set to [\w-]{36} .*ours: 0.*but ENGRAM_CLUSTER_ID is another-cluster.*theirs: 3.*pin: 1.*"ours"/s,
  );
  expect(out).not.toContain('"theirs"');
});
