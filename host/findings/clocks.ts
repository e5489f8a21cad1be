// Findings about clocks. Only a proven difference counts: a reading is an interval as wide as the request was slow.
import type { Offset } from '../model/host.ts';
import { createFinding, type Finding } from './finding.ts';
import { formatDuration } from './format.ts';
import type { HostView } from './view.ts';

const allowedMs = 5_000;
const operatorsClock: Offset = [0, 0];

export function checkClocks(hosts: readonly HostView[]): readonly Finding[] {
  const all = [operatorsClock, ...hosts.flatMap(({ clock }) => (clock ? [clock.offset] : []))];
  const countAgreeing = (one: Offset) => all.filter((other) => mayAgree(one, other)).length;
  // The clock that most others agree with is right; on a tie, the operator's.
  const right = all.reduce((best, one) => (countAgreeing(one) > countAgreeing(best) ? one : best));
  return hosts.flatMap((host) => {
    const { clock } = host;
    if (clock === null || mayAgree(clock.offset, right)) return [];
    const aheadMs = findMiddle(clock.offset) - findMiddle(right);
    const direction = aheadMs > 0 ? 'ahead of' : 'behind';
    return createFinding('clock-skew', 'warning', host, {
      evidence: [`Its clock is ${formatDuration(Math.abs(aheadMs))} ${direction} the others`],
      command: `${clock.command}; date -u`,
    });
  });
}

function findMiddle([least, most]: Offset): number {
  return (least + most) / 2;
}

function mayAgree(one: Offset, other: Offset): boolean {
  return one[0] - other[1] <= allowedMs && other[0] - one[1] <= allowedMs;
}
