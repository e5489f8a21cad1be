import { expect, test } from 'vitest';
import { listOwnExports } from '../../../ops/commands/backup/exports.ts';

test('the list of an older release is used unless it has the backups of other nodes', async () => {
  const rows = [{ nodes: ['db-a'], missing_nodes: [] }];
  const run = async (words: readonly string[]) =>
    words.includes('--cluster-id')
      ? { code: 2, out: '', err: "Unknown option '--cluster-id'.", firstAt: 0 }
      : { code: 0, out: JSON.stringify(rows), err: '', firstAt: 0 };
  const list = () => listOwnExports(run, 'file:///b', { clusterId: 'c1', nodes: ['db-a'] });
  expect(await list()).toEqual({ rows, scope: [] });
  rows.push({ nodes: ['billing-1'], missing_nodes: [] });
  await expect(list()).rejects.toThrow('also has backups of billing-1');
});
