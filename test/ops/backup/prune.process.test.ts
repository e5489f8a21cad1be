// Pruning on a running cluster: what it leaves in the list, and what it does while a colleague works.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createOps, needsNamespaces, type Ops } from '../support/ops.ts';

const backups = 'file:///mnt/backups';
const pruneAll = ['--keep-last', '1', '--older-than', '0d'];
const takeBackup = ['backup', 'run', '--destination', backups, '--json'];
const pruneExports = ['backup', 'prune', '--source', backups, ...pruneAll, '--json'];

let ops: Ops;
beforeAll(async () => {
  ops = await createOps();
  await ops.json(['cluster', 'up', '--spaces', '1', '--profile', 'fast', '--json']);
});
afterAll(() => ops.dispose());

async function listStatuses(): Promise<readonly string[]> {
  const listed = await ops.json<{ status: string }[]>(['backup', 'list', '--json']);
  return listed.map(({ status }) => status);
}

test('a pruned snapshot is not listed, whenever the nodes restart', needsNamespaces, async () => {
  await ops.json(takeBackup);
  await ops.json(['node', 'restart-all', '--json']);
  await ops.json(takeBackup);
  await ops.json(takeBackup);
  await ops.json(['backup', 'prune', '--keep-last', '1', '--json']);
  expect(await listStatuses()).toEqual(['complete']);
  await ops.json(['node', 'restart', 'node-2', '--json']);
  expect(await listStatuses()).toEqual(['complete']);
});

test('nothing is pruned while a node is under maintenance', needsNamespaces, async () => {
  await ops.json(takeBackup);
  expect((await ops.run(['maintenance', 'begin', 'node-2', '--why', 'restore'])).code).toBe(0);
  const nightly = await ops.run([...takeBackup, ...pruneAll, '--keep-local', '1']);
  expect(nightly.err).toContain('nothing is pruned this time: under maintenance');
  expect(JSON.parse(nightly.out)).toMatchObject({ verified: true, pruned: null });
  expect((await listStatuses()).length).toBeGreaterThan(1);
  const byHand = await ops.run(pruneExports);
  expect(byHand.code).toBe(1);
  expect(byHand.out).toContain('refused: under maintenance');

  expect((await ops.run(['maintenance', 'end', 'node-2', '--why', 'restore'])).code).toBe(0);
  const { removed, kept } = await ops.json<Record<string, string[]>>(pruneExports);
  expect(removed).not.toHaveLength(0);
  expect(kept).toHaveLength(1);
  expect((await ops.run(['maintenance', 'check', '--all'])).code).toBe(0);
});
