/** What the system knows of the process and of its disk. */
import { readFileSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import type { Gauge } from 'prom-client';
import type { Clock } from '../io/clock.ts';
import { Deadline, within } from '../io/deadline.ts';
import type { DiskSpace } from '../io/disk.ts';
import type { Metrics } from './registry.ts';

/** A scrape waits no longer for the disk, milliseconds: when that hangs, all other metrics are needed most. */
const patienceMs = 200;

export type HostDeps = {
  readonly clock: Clock;
  /** Of the file system of the data directory. */
  readonly readSpace: () => Promise<DiskSpace | null>;
};

export class HostMetrics {
  readonly #metrics: Metrics;
  readonly #deps: HostDeps;
  #reading: Promise<void> | null = null;

  constructor(metrics: Metrics, deps: HostDeps) {
    this.#metrics = metrics;
    this.#deps = deps;
    const { openFiles, diskFree, diskSize } = metrics;
    for (const gauge of [openFiles, diskFree, diskSize]) setIfKnown(gauge, null);
  }

  /** What the disk does not tell in time keeps its value until it does. */
  async update(): Promise<void> {
    this.#reading ??= this.#read().finally(() => {
      this.#reading = null;
    });
    const deadline = new Deadline(patienceMs, this.#deps.clock);
    const toError = (): Error => new Error('The disk does not answer.');
    await within(deadline, this.#reading, toError).catch(() => undefined);
    updateProcess(this.#metrics);
  }

  async #read(): Promise<void> {
    const { openFiles, diskFree, diskSize } = this.#metrics;
    const [count, space] = await Promise.all([countOpenFiles(), this.#deps.readSpace()]);
    setIfKnown(openFiles, count);
    setIfKnown(diskFree, space?.free ?? null);
    setIfKnown(diskSize, space?.size ?? null);
  }
}

/** A gauge without a value has no series: 0 would be an answer. */
export function setIfKnown(gauge: Gauge<never>, value: number | null): void {
  if (value === null) gauge.remove();
  else gauge.set(value);
}

function updateProcess(metrics: Metrics): void {
  const { user, system } = process.cpuUsage();
  metrics.processStart.set(performance.timeOrigin / 1_000);
  metrics.processCpu.reset();
  metrics.processCpu.inc((user + system) / 1_000_000);
  metrics.processMemory.set(process.memoryUsage.rss());
  setIfKnown(metrics.openFilesMax, readOpenFilesMax());
  const [, sent, again] =
    /^Tcp:(?: -?\d+){10} (\d+) (\d+)/m.exec(readKernelFile('/proc/self/net/snmp')) ?? [];
  if (sent === undefined) return;
  metrics.tcpSent.reset();
  metrics.tcpSent.inc(Number(sent));
  metrics.tcpRetransmitted.reset();
  metrics.tcpRetransmitted.inc(Number(again));
}

async function countOpenFiles(): Promise<number | null> {
  const names = await readdir('/proc/self/fd').catch(() => null);
  // One of them is the folder itself, which is open while it is read.
  return names === null ? null : names.length - 1;
}

function readOpenFilesMax(): number | null {
  const [, limit = null] =
    /^Max open files\s+(\d+)/m.exec(readKernelFile('/proc/self/limits')) ?? [];
  return limit === null ? null : Number(limit);
}

/** The kernel generates the file when it is read, and waits for nothing. Empty on other systems. */
function readKernelFile(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}
