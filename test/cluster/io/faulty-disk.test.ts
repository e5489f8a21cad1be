import { describe, expect, test, vi } from 'vitest';
import { FaultyDisk } from '../../../cluster/io/faulty-disk.ts';
import { FakeClock } from './fake-clock.ts';
import { MemoryDisk } from './memory-disk.ts';

async function memory(): Promise<{ disk: MemoryDisk; directory: string }> {
  const disk = new MemoryDisk();
  await disk.makeDirectory('/data');
  return { disk, directory: '/data' };
}

const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);

describe('a faulty disk', () => {
  async function faulty() {
    const { disk, directory } = await memory();
    const clock = new FakeClock();
    const faultyDisk = new FaultyDisk(disk, clock);
    return { disk: faultyDisk, clock, file: await faultyDisk.openAppend(`${directory}/a`) };
  }

  test('a failing sync is an EIO until the fault ends', async () => {
    const { disk, file } = await faulty();
    disk.setFaults([{ kind: 'sync-fails' }]);
    await expect(file.datasync()).rejects.toMatchObject({ code: 'EIO' });
    disk.setFaults([]);
    await expect(file.datasync()).resolves.toBeUndefined();
  });

  test('a full disk takes what fits and then says ENOSPC', async () => {
    const { disk, file } = await faulty();
    disk.setFaults([{ kind: 'full', bytesLeft: 5 }]);
    await file.append(bytes('123'));
    await expect(file.append(bytes('4567'))).rejects.toMatchObject({ code: 'ENOSPC' });
    expect(await disk.size(file.path)).toBe(5);
  });

  test('a slow disk answers after its delay', async () => {
    const { disk, clock, file } = await faulty();
    disk.setFaults([{ kind: 'slow', delayMs: 100 }]);
    let done = false;
    const synced = file.datasync().then(() => {
      done = true;
    });
    clock.advance(99);
    await Promise.resolve();
    expect(done).toBe(false);
    clock.advance(1);
    await synced;
    expect(done).toBe(true);
  });

  test('a torn write leaves a prefix and takes the power', async () => {
    const memory = new MemoryDisk();
    await memory.makeDirectory('/data/wal');
    let lost = 0;
    const disk = new FaultyDisk(memory, new FakeClock(), () => (lost += 1));
    disk.setFaults([{ kind: 'torn-write' }]);
    const other = await disk.openAppend('/data/identity');
    await other.append(Buffer.from('whole'));
    expect(lost).toBe(0);
    const log = await disk.openAppend('/data/wal/1');
    void log.append(Buffer.from('0123456789'));
    await new Promise(setImmediate);
    expect(lost).toBe(1);
    expect(Buffer.from(await memory.read('/data/wal/1')).toString()).toBe('01234');
  });

  test('a power cut takes what was not synced, and nothing is written or promised after it', async () => {
    const memory = new MemoryDisk();
    await memory.makeDirectory('/data/wal');
    const clock = new FakeClock();
    let lost = 0;
    const disk = new FaultyDisk(memory, clock, () => (lost += 1));
    const log = await disk.openAppend('/data/wal/1');
    await log.append(Buffer.from('synced '));
    await log.datasync();
    await log.append(Buffer.from('only written'));
    const older = await disk.openAppend('/data/older');
    await older.append(Buffer.from('whole'));
    await older.datasync();
    const draft = await disk.openAppend('/data/draft');
    await draft.append(Buffer.from('renamed, not synced'));
    await disk.rename('/data/draft', '/data/name');
    let went = 0;
    disk.setFaults([{ kind: 'power-loss' }]);
    for (const late of [
      log.append(Buffer.from('late')),
      log.datasync(),
      disk.openAppend('/data/new'),
      disk.remove('/data/older'),
      disk.rename('/data/older', '/data/other'),
    ])
      void late.then(() => (went += 1));
    clock.advance(1_000);
    await vi.waitUntil(() => lost === 1);
    const text = async (path: string) => Buffer.from(await memory.read(path)).toString();
    expect(await text('/data/wal/1')).toBe('synced ');
    expect(await text('/data/older')).toBe('whole');
    expect(await text('/data/name')).toBe('');
    expect(await memory.size('/data/new')).toBeNull();
    expect(went).toBe(0);
  });

  test('a sync that is under way when the power goes confirms nothing', async () => {
    const memory = new MemoryDisk();
    const clock = new FakeClock();
    const disk = new FaultyDisk(memory, clock);
    const file = await disk.openAppend('/file');
    await file.append(Buffer.from('bytes'));
    let confirmed = false;
    void file.datasync().then(() => (confirmed = true));
    disk.setFaults([{ kind: 'power-loss' }]);
    clock.advance(1_000);
    await new Promise(setImmediate);
    await new Promise(setImmediate);
    expect(confirmed).toBe(false);
    expect(Buffer.from(await memory.read('/file')).toString()).toBe('');
  });

  test('what was appended durably outlasts a power cut; one that is under way confirms nothing', async () => {
    const memory = new MemoryDisk();
    const clock = new FakeClock();
    const disk = new FaultyDisk(memory, clock);
    const file = await disk.openAppend('/file');
    await file.appendDurably(Buffer.from('durable '));
    await file.append(Buffer.from('written '));
    let confirmed = false;
    void file.appendDurably(Buffer.from('late')).then(() => (confirmed = true));
    disk.setFaults([{ kind: 'power-loss' }]);
    clock.advance(1_000);
    await new Promise(setImmediate);
    await new Promise(setImmediate);
    expect(confirmed).toBe(false);
    expect(Buffer.from(await memory.read('/file')).toString()).toBe('durable ');
  });

  test('a durable append meets the faults of writes and of syncs', async () => {
    const { disk, file } = await faulty();
    disk.setFaults([{ kind: 'full', bytesLeft: 2 }]);
    await expect(file.appendDurably(bytes('abc'))).rejects.toMatchObject({ code: 'ENOSPC' });
    disk.setFaults([{ kind: 'sync-fails' }]);
    await expect(file.appendDurably(bytes('d'))).rejects.toMatchObject({
      code: 'EIO',
      syscall: 'fdatasync',
    });
    disk.setFaults([]);
    await file.appendDurably(bytes('e'));
    expect(new TextDecoder().decode(await disk.read(file.path))).toBe('abde');
  });

  test('a full disk that is filled again does not become emptier', async () => {
    const memory = new MemoryDisk();
    const disk = new FaultyDisk(memory, new FakeClock());
    disk.setFaults([{ kind: 'full', bytesLeft: 3 }]);
    const file = await disk.openAppend('/file');
    await file.append(Buffer.from('ab'));
    disk.setFaults([
      { kind: 'slow', delayMs: 0 },
      { kind: 'full', bytesLeft: 3 },
    ]);
    disk.setFaults([{ kind: 'full', bytesLeft: 3 }]);
    await expect(file.append(Buffer.from('cd'))).rejects.toMatchObject({ code: 'ENOSPC' });
    disk.setFaults([]);
    await file.append(Buffer.from('e'));
    expect(Buffer.from(await memory.read('/file')).toString()).toBe('abce');
  });
});
