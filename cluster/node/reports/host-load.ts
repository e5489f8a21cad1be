/** Samples the load of the host: processors, memory and the disk under the data directory. */
import { readFileSync } from 'node:fs';
import { cpus, freemem, totalmem } from 'node:os';
import type { DiskSpace } from '../../io/disk.ts';
import type { HostLoad } from '../../rpc/messages.ts';

/** In ticks of 10 ms. */
type ProcessorTimes = {
  readonly total: number;
  readonly idle: number;
  readonly ioWait: number | null;
};

export class HostLoadSampler {
  readonly #readSpace: () => Promise<DiskSpace | null>;
  readonly #readTimes: () => ProcessorTimes;
  #before: ProcessorTimes | null = null;
  #load: { readonly cpuPct: number; readonly ioWaitPct: number | null } | null = null;

  /** `readSpace`: of the file system of the data directory. */
  constructor(readSpace: () => Promise<DiskSpace | null>, readTimes = readProcessorTimes) {
    this.#readTimes = readTimes;
    this.#readSpace = readSpace;
  }

  async sample(): Promise<HostLoad> {
    const now = this.#readTimes();
    const load = this.#before === null ? shareOf(now, zeroTimes) : shareOf(now, this.#before);
    // Keep the last figures until the next window is long enough.
    if (load !== null) {
      this.#load = load;
      this.#before = now;
    }
    return {
      cpuPct: this.#load?.cpuPct ?? null,
      ioWaitPct: this.#load?.ioWaitPct ?? null,
      memoryUsedPct: percent(1 - freemem() / totalmem()),
      diskUsedPct: diskUsedPct(await this.#readSpace()),
    };
  }
}

/** A second of every processor. Over a few ticks, a half-idle host reads as 0 or 100 %. */
const shortestWindow = 100 * Math.max(1, cpus().length);

const zeroTimes: ProcessorTimes = { total: 0, idle: 0, ioWait: 0 };

function shareOf(
  now: ProcessorTimes,
  before: ProcessorTimes,
): { readonly cpuPct: number; readonly ioWaitPct: number | null } | null {
  const total = now.total - before.total;
  if (total < shortestWindow) return null;
  const ioWait = now.ioWait === null ? null : now.ioWait - (before.ioWait ?? 0);
  const busy = total - (now.idle - before.idle) - (ioWait ?? 0);
  return {
    cpuPct: percent(busy / total),
    ioWaitPct: ioWait === null ? null : percent(ioWait / total),
  };
}

/**
 * `/proc/stat` includes the time spent waiting for disks; elsewhere there is only busy and idle. The kernel generates
 * the file when it is read and waits for nothing, so reading it in another thread would only cost more.
 */
function readProcessorTimes(): ProcessorTimes {
  const stat = readIfThere('/proc/stat');
  if (stat === null) {
    const all = cpus().map(({ times }) => times);
    const idle = all.reduce((sum, times) => sum + times.idle, 0);
    const total = all.reduce(
      (sum, { user, nice, sys, irq }) => sum + user + nice + sys + irq,
      idle,
    );
    return { total: total / 10, idle: idle / 10, ioWait: null };
  }
  const [line = ''] = stat.split('\n');
  const ticks = line.split(/\s+/).slice(1, 9).map(Number);
  const [, , , idle = 0, ioWait = 0] = ticks;
  return { total: ticks.reduce((sum, value) => sum + value, 0), idle, ioWait };
}

function readIfThere(path: string): string | null {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return null;
  }
}

function diskUsedPct(space: DiskSpace | null): number | null {
  return space === null ? null : percent(1 - space.free / space.size);
}

/** A share as a percentage with one decimal, within 0 to 100. */
function percent(share: number): number {
  return Math.round(Math.min(Math.max(share, 0), 1) * 1_000) / 10;
}
