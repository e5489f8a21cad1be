// A name may be taken again while the cluster that had it is still being taken away.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, rename } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { endLab, namespaceOf } from '../../lab/index.ts';
import { markKept } from '../../lab/state/move-away.ts';
import { type ClusterRecord, clusters } from '../../ops/testbed/state/record.ts';
import { scratchFolder } from '../support/scratch.ts';

let home: string;
let folder: string;
beforeEach(async () => {
  home = await scratchFolder({});
  folder = join(home, 'engram');
});

function recordOf(createdAt: number, place: ClusterRecord['sandbox'] = {}): ClusterRecord {
  return {
    name: 'engram',
    phase: 'running',
    supervisor: { pid: 0, started: '' },
    pidView: '',
    isolation: 'loopback',
    profile: 'fast',
    createdAt,
    endsAt: 0,
    sandbox: place,
    hosts: [],
  };
}

async function claim(createdAt: number, place: ClusterRecord['sandbox'] = {}): Promise<void> {
  await mkdir(folder);
  clusters.write(folder, recordOf(createdAt, place));
  markKept(folder);
}

const endFirst = (place: ClusterRecord['sandbox'] = {}) =>
  endLab(clusters, { folder, record: recordOf(1, place) });

test('the folder of a cluster that leaves is removed', async () => {
  await claim(1);
  await endFirst();
  expect(clusters.read(folder)).toBeUndefined();
});

test('a cluster that took the name before the folder was looked at stays', async () => {
  await claim(2);
  await endFirst();
  expect(clusters.read(folder)?.createdAt).toBe(2);
});

test('a cluster that took the name while the place of the one before was still ending stays', async () => {
  const place = spawn('sleep', ['60']);
  onTestFinished(() => void place.kill());
  const { pid = 0 } = place;
  const sandbox = { pid, network: namespaceOf('net', pid) };
  await claim(1, sandbox);
  const taken = endFirst(sandbox);
  await rename(folder, join(home, '.trash'));
  await claim(2);
  place.kill();
  await once(place, 'exit');
  await taken;
  expect(clusters.read(folder)?.createdAt).toBe(2);
});
