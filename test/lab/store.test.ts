import {
  existsSync,
  mkdirSync,
  readdirSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { labs } from '../../lab/state/labs.ts';
import { markKept, moveAway } from '../../lab/state/move-away.ts';
import { identifyProcess, namespaceOf } from '../../lab/system/identity.ts';
import { statusOf } from '../../lab/system/processes.ts';
import { type ClusterRecord, clusters } from '../../ops/testbed/state/record.ts';
import { scratchFolder } from '../support/scratch.ts';

let home: string;
let folder: string;
beforeEach(async () => {
  home = await scratchFolder();
  folder = join(home, 'engram');
});

const noProcess = { pid: 0, started: '' };

function claim(createdAt: number, supervisor: ClusterRecord['supervisor'] = noProcess): void {
  mkdirSync(folder);
  clusters.write(folder, {
    ...{
      name: 'engram',
      phase: 'running',
      supervisor,
      pidView: namespaceOf('pid'),
      isolation: 'loopback',
    },
    ...{ profile: 'fast', createdAt, endsAt: 0, sandbox: {}, hosts: [] },
  });
  markKept(folder);
}

test('a folder that is meant leaves its name', () => {
  claim(1);
  const trash = moveAway(folder, () => clusters.read(folder)?.createdAt === 1);
  expect(existsSync(folder)).toBe(false);
  expect(clusters.read(trash ?? '')?.createdAt).toBe(1);
});

test('while one command looks, no other one can take the folder, and so nobody the name', () => {
  claim(1);
  const others: unknown[] = [];
  const trash = moveAway(folder, () => {
    others.push(
      moveAway(folder, () => true),
      clusters.sweep(home),
    );
    return true;
  });
  expect(others).toEqual([undefined, []]);
  expect(trash).toBeDefined();
});

test('a cluster that took the name since someone looked is not moved for a moment', () => {
  const self = identifyProcess(process.pid);
  if (self === undefined) throw new Error('This process must see itself.');
  claim(1);
  expect(clusters.sweep(home)).toEqual(['engram']);
  claim(2, self);
  const before = statSync(folder).ino;
  const seen: boolean[] = [];
  const moved = moveAway(folder, () => {
    seen.push(existsSync(folder));
    return clusters.read(folder)?.createdAt === 1;
  });
  expect({ moved, seen, ino: statSync(folder).ino }).toEqual({
    moved: undefined,
    seen: [true],
    ino: before,
  });
  expect(moveAway(folder, () => true)).toBeDefined();
});

test('what a command left behind that was killed while it looked is taken over', () => {
  claim(1);
  renameSync(join(folder, 'kept'), join(folder, 'leaving-1-of-another-start'));
  expect(clusters.sweep(home)).toEqual(['engram']);
  expect(readdirSync(home)).toEqual([]);
});

test('a folder that is gone is nobody’s to take', () => {
  claim(1);
  rmSync(folder, { recursive: true });
  expect(moveAway(folder, () => true)).toBeUndefined();
});

test('the record of a cluster that an earlier release started is read', () => {
  mkdirSync(folder);
  const stored = { name: 'engram', keeper: { pid: 7, started: '12' }, place: { pid: 8 } };
  writeFileSync(join(folder, 'cluster.json'), JSON.stringify(stored));
  expect(clusters.read(folder)).toEqual({
    name: 'engram',
    supervisor: stored.keeper,
    sandbox: stored.place,
  });
});

test('a lab that an earlier release started is listed while it runs, and removed afterwards', () => {
  const write = (name: string, startTime: string | undefined): void => {
    const endsAt = '2030-01-01T00:00:00.000Z';
    const stored = { name, endsAt, hosts: [], reaper: { pid: process.pid, startTime } };
    mkdirSync(join(home, name));
    writeFileSync(join(home, name, 'lab.json'), JSON.stringify(stored));
  };
  write('lab-000001', statusOf(process.pid)?.startTime);
  write('lab-000002', 'of another process');
  expect(labs.list(home)).toMatchObject([
    { record: { name: 'lab-000001', endsAt: Date.UTC(2030, 0) } },
  ]);
  expect(readdirSync(home)).toEqual(['lab-000001']);
});

test('a copy of a dead lab under another name is not touched', () => {
  claim(1);
  renameSync(folder, join(home, 'kept-for-study'));
  expect(clusters.list(home)).toEqual([]);
  expect(readdirSync(home)).toEqual(['kept-for-study']);
});
