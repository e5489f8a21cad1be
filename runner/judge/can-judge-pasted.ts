import type { Step } from '../model/runbook.ts';

/** False if the step expects nothing of its output, or something of each stream. */
export function canJudgePasted({ expectations, decision }: Step): boolean {
  const streams = new Set(expectations.flatMap((each) => ('stream' in each ? each.stream : [])));
  return streams.size === 1 || (streams.size === 0 && decision !== undefined);
}
