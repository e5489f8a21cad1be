// Measures the processor load of the whole host.
import { readFileSync } from 'node:fs';
import { cpus } from 'node:os';

/** Both values are counters; the difference between two readings matters. */
export interface ProcessorLook {
  /** Milliseconds on a monotonic clock. */
  readonly atMs: number;
  /** Milliseconds in which a runnable task had to wait for a processor. Linux only. */
  readonly stalledMs?: number;
  /** Idle time of all processors, added up, in milliseconds. */
  readonly idleMs: number;
}

export function lookAtProcessors(): ProcessorLook {
  const stalledMs = readStalledMs();
  return {
    atMs: performance.now(),
    ...(stalledMs !== undefined && { stalledMs }),
    idleMs: cpus().reduce((sum, { times }) => sum + times.idle, 0),
  };
}

/** Pressure stall information: since Linux 4.20, unless disabled in the kernel. */
function readStalledMs(): number | undefined {
  try {
    const [, total] = /^some .*total=(\d+)/m.exec(readFileSync('/proc/pressure/cpu', 'utf8')) ?? [];
    return total === undefined ? undefined : Number(total) / 1_000;
  } catch {
    return undefined;
  }
}
