import { execFileSync } from 'node:child_process';
import { constants, readFileSync, readlinkSync } from 'node:fs';
import { mkdtemp, readdir, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { replaceFile } from '../../../cluster/io/disk.ts';
import { FaultyDisk } from '../../../cluster/io/faulty-disk.ts';
import { createSeededRandom } from '../../../cluster/io/random.ts';
import { createSystemDisk } from '../../../cluster/io/system-disk.ts';
import { diskConformance } from '../../conformance/disk.ts';
import { FakeClock } from './fake-clock.ts';
import { MemoryDisk } from './memory-disk.ts';

async function scratch(): Promise<string> {
  const directory = await mkdtemp(join(tmpdir(), 'engram-disk-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  return directory;
}

async function memory(): Promise<{ disk: MemoryDisk; directory: string }> {
  const disk = new MemoryDisk();
  await disk.makeDirectory('/data');
  return { disk, directory: '/data' };
}

const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);

diskConformance('the system disk', async () => ({
  disk: createSystemDisk(),
  directory: await scratch(),
}));
diskConformance('the memory disk', memory);
diskConformance('a faulty disk without a fault', async () => {
  const { disk, directory } = await memory();
  return { disk: new FaultyDisk(disk, new FakeClock()), directory };
});

describe('the system disk', () => {
  test('files are readable by their owner only', async () => {
    const directory = await scratch();
    const disk = createSystemDisk();
    await disk.makeDirectory(`${directory}/x`);
    await (await disk.openAppend(`${directory}/x/a`)).close();
    expect(((await stat(`${directory}/x/a`)).mode & 0o777).toString(8)).toBe('600');
    expect(((await stat(`${directory}/x`)).mode & 0o777).toString(8)).toBe('700');
  });
});

test('the system disk tells its size and what is left of it, a full one how little', async () => {
  const directory = await scratch();
  const disk = new FaultyDisk(createSystemDisk(), new FakeClock());
  const { size = 0, free = 0 } = (await disk.space(directory)) ?? {};
  expect(free).toBeGreaterThan(0);
  expect(size).toBeGreaterThanOrEqual(free);
  disk.setFaults([{ kind: 'full', bytesLeft: 5 }]);
  expect(await disk.space(directory)).toEqual({ size, free: 5 });
  expect(await disk.space(`${directory}/none`)).toBeNull();
});

test('the system disk is as full as `df` says, whatever its file system reserves', async () => {
  const { size = 0, free = 0 } = (await createSystemDisk().space(tmpdir())) ?? {};
  const percent = Number(/(\d+)%/.exec(String(execFileSync('df', ['-P', tmpdir()])))?.[1]);
  // `df` rounds up, and other tests write meanwhile.
  expect(Math.abs(100 * (1 - free / size) - percent)).toBeLessThan(2);
});

test.runIf(process.platform === 'linux')(
  'the system disk appends durably through a file whose writes wait for the disk',
  async () => {
    const path = `${await scratch()}/a`;
    const file = await createSystemDisk().openAppend(path);
    await file.appendDurably(bytes('a'));
    const numbers = (await readdir('/proc/self/fd')).filter(
      (number) => linkOf(`/proc/self/fd/${number}`) === path,
    );
    const flags = numbers.map((number) =>
      Number.parseInt(
        /^flags:\s*(\d+)/m.exec(readFileSync(`/proc/self/fdinfo/${number}`, 'utf8'))?.[1] ?? '',
        8,
      ),
    );
    expect(flags.some((flag) => (flag & constants.O_DSYNC) !== 0)).toBe(true);
    await file.close();
  },
);

/** Where a link leads; nothing if it has gone meanwhile. */
function linkOf(path: string): string | null {
  try {
    return readlinkSync(path);
  } catch {
    return null;
  }
}

describe('the memory disk after a crash', () => {
  const seeds = Array.from({ length: 200 }, (_, index) => index);

  async function crashed(seed: number, sync: boolean): Promise<string> {
    const { disk, directory } = await memory();
    const file = await disk.openAppend(`${directory}/a`);
    await disk.syncDirectory(directory);
    await file.append(bytes('synced '));
    await file.datasync();
    await file.append(bytes('more'));
    if (sync) await file.datasync();
    disk.crash(createSeededRandom(seed));
    return new TextDecoder().decode(await disk.read(`${directory}/a`));
  }

  test('synced bytes are always there', async () => {
    for (const seed of seeds) expect(await crashed(seed, true)).toBe('synced more');
  });

  test('of the rest there is sometimes all, sometimes nothing, sometimes a part, sometimes zeros', async () => {
    const left = new Set(await Promise.all(seeds.map((seed) => crashed(seed, false))));
    const expected = [
      'synced ',
      'synced m',
      'synced mo',
      'synced mor',
      'synced more',
      'synced \0\0',
    ];
    expect(expected.filter((text) => !left.has(text))).toEqual([]);
  });

  test('a name that was not synced is sometimes lost, and one that was is not', async () => {
    const outcomes = await Promise.all(
      seeds.map(async (seed) => {
        const { disk, directory } = await memory();
        await disk.openAppend(`${directory}/synced`);
        await disk.syncDirectory(directory);
        await disk.openAppend(`${directory}/unsynced`);
        disk.crash(createSeededRandom(seed));
        return (await disk.list(directory)).join(' ');
      }),
    );
    expect(new Set(outcomes)).toEqual(new Set(['synced', 'synced unsynced']));
  });

  test('handles from before the crash are dead', async () => {
    const { disk, directory } = await memory();
    const file = await disk.openAppend(`${directory}/a`);
    disk.crash(createSeededRandom(1));
    await expect(file.append(bytes('late'))).rejects.toMatchObject({ code: 'EIO' });
  });

  test('replaceFile leaves the old or the new bytes, never a mix, wherever the crash comes', async () => {
    for (const seed of seeds) {
      const { disk, directory } = await memory();
      await replaceFile(disk, `${directory}/a`, bytes('old'));
      const replaced = replaceFile(disk, `${directory}/a`, bytes('new')).catch(() => undefined);
      for (let turn = 0; turn < seed % 25; turn += 1) await Promise.resolve();
      disk.crash(createSeededRandom(seed));
      await replaced;
      expect(['old', 'new']).toContain(new TextDecoder().decode(await disk.read(`${directory}/a`)));
    }
  });
});
