import { expect, test } from 'vitest';
import { planEpoch } from '../../../ops/commands/backup/epoch.ts';
import { listOwnExports } from '../../../ops/commands/backup/exports.ts';

const old = { epoch: 2, isRestored: false, hasStarted: true };
const empty = { epoch: 0, isRestored: false, hasStarted: false };
const fresh = { epoch: 3, isRestored: true, hasStarted: false };
const started = { ...fresh, hasStarted: true };

test.each([
  ['a node without data gets the epoch of the others', [old, empty], 3, false],
  ['an interrupted restore keeps its epoch', [fresh, old], 3, false],
  ['a node that was started too early makes all begin again', [started, old], 4, false],
  ['a finished restore is not repeated', [started, fresh], 3, true],
])('%s', (_, hosts, epoch, isDone) => {
  expect(planEpoch(hosts, 1)).toEqual({ epoch, isDone });
});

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
