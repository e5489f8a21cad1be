import type { CommandNode } from 'unbash';
import { listStepNodes } from '../changes/possible-changes.ts';
import { type CheckedPage, codeSpan, listReadersSteps, type Violation } from '../rule.ts';
import { readOptions } from '../shell/program.ts';
import { placeOf } from '../shell/scope.ts';
import type { Traced } from '../shell/trace.ts';
import { mayFail } from '../shell/unguarded.ts';

/** Nobody misses what such a file had before. */
export const logFile = /(?:\.(?:log|out)|\blog|LOG\w*\}?)$/;

/** All commands of a pipeline start at once, so `tee` has emptied its file before the runner sees a failure. */
export function* emptiedFile({ runbook, traces, lines }: CheckedPage): Iterable<Violation> {
  const steps = new Set(listReadersSteps(runbook));
  for (const { step, events } of traces.filter((trace) => steps.has(trace.step))) {
    for (const event of events) {
      if (!replacesFile(event)) continue;
      const isFedByFallible = listStepNodes(step)
        .filter((node) => node.type === 'Pipeline')
        .filter(({ end }) => event.at.start < end)
        .flatMap(({ commands }) => commands.filter(({ end }) => end <= event.at.start))
        .some(mayFailToWrite);
      if (!isFedByFallible) continue;
      yield {
        code: 'check/emptied-file',
        span: codeSpan(lines, step, event.at),
        message:
          'Unexpected pipe into `tee`, expected its file to survive a failure before the pipe',
        hint: 'assign the content first, as in `TEXT=$(…) && tee FILE <<<"$TEXT"`',
      };
    }
  }
}

function replacesFile(event: Traced): boolean {
  if (event.kind !== 'call' || event.call.name !== 'tee') return false;
  const { names, operands } = readOptions(event.call.args, '');
  if (names.has('-a') || names.has('--append')) return false;
  return operands
    .map(({ text }) => text)
    .some((path) => /^(?:start|system)$/.test(placeOf(path, event.folder)) && !logFile.test(path));
}

/** `cat <<END` only passes on text that the step spells out. */
function mayFailToWrite(node: CommandNode): boolean {
  const isPlainCat =
    node.type === 'Command' && node.name?.value === 'cat' && node.args.length === 0;
  if (isPlainCat) return node.redirects.some(({ operator }) => operator === '<');
  return mayFail(node);
}
