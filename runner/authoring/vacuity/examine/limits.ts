// The time limit of an attempt, and where it comes from.
import { formatDuration } from '../../../model/duration.ts';
import type { Step } from '../../../model/runbook.ts';

export interface Longest {
  readonly ms: number;
  /** Name of the attribute on the page, with its value. */
  readonly name: string;
}

export function longestMs({ timeoutMs, eventually }: Step): Longest {
  if (eventually !== undefined && eventually.withinMs < timeoutMs)
    return {
      ms: eventually.withinMs,
      name: `\`within\` of ${formatDuration(eventually.withinMs)}`,
    };
  return { ms: timeoutMs, name: `\`timeout\` of ${formatDuration(timeoutMs)}` };
}
