// The verdict of the page that prints everything. It is good only if the page did stop, and the run ended as `missed`.
import type { RunbookReport } from '../../../model/report.ts';
import { type ControlVerdict, findBrokenStep } from './judge-control.ts';

export function judgeHandOverControl(report: RunbookReport): ControlVerdict {
  const { steps, end, handOver, reason } = report;
  const broken = findBrokenStep(steps);
  if (broken !== undefined) return broken;
  if (handOver === undefined || end === undefined)
    return { result: 'not-examined', reason: reason ?? 'The page did not stop' };
  const dump = steps.find(({ phase }) => phase === 'steps');
  // No hand-over could be good without any output, so its refusal would prove nothing.
  if (!dump?.stdout?.trim()) {
    return {
      result: 'not-examined',
      reason: "The fixture's `dump` has printed nothing",
      ...(dump?.stderr && { stderr: dump.stderr }),
    };
  }
  if (end === 'missed') return { result: 'can-fail', reason: reason ?? 'It ends as `missed`', end };
  return { result: 'vacuous', reason: `The page that prints everything ends as \`${end}\``, end };
}
