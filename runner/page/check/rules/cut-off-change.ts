import type { CommandNode, SyntaxNode } from 'unbash';
import { findExitSource } from '../../bash/exit-source.ts';
import { listSubstitutions } from '../../bash/tree.ts';
import { listStepNodes } from '../changes/possible-changes.ts';
import type { StepTrace } from '../changes/recognise.ts';
import { type CheckedPage, codeSpan, type Violation } from '../rule.ts';

/** For each reader, the arguments with which it may end before its input does. */
const earlyReaders: readonly (readonly [RegExp, RegExp])[] = [
  // With a negative count, `head` prints all but the last lines.
  [/^head$/, /^(?!.*(?:-[nc] ?|=)-\d)/],
  [/^(?:[ef]?grep|rg)$/, /(?:^| )(?:-[a-zA-Z]*[qml]|--quiet|--silent|--max-count)/],
  [/^sed$/, /(?:\d|\/) ?[qQ](?:$|[ ;}])/],
  [/^[gm]?awk$/, /^(?!.*END).*\bexit\b/s],
];

/** A writer whose reader has gone has not failed, which is right only if it has nothing left to do. */
export function* cutOffChange({ traces, lines }: CheckedPage): Iterable<Violation> {
  for (const trace of traces) {
    const { step, changes } = trace;
    if (step.language !== 'shell' || changes.length === 0) continue;
    for (const pipeline of listStepNodes(step).filter((node) => node.type === 'Pipeline')) {
      const reader = pipeline.commands.findLast(endsEarly);
      const writers = pipeline.commands.filter(({ end }) => end <= (reader?.pos ?? 0));
      const change = changes.find(({ at }) =>
        writers.some((each) => writes(each, at.start, trace)),
      );
      if (reader === undefined || change === undefined) continue;
      const { name } = findExitSource(reader);
      yield {
        code: 'check/cut-off-change',
        span: codeSpan(lines, step, change.at),
        message: `Unexpected \`${change.command}\` before \`${name}\`, expected a reader that lets the change run to its end`,
        hint: `assign its output first, as in \`OUTPUT=$(…) && ${name} … <<<"$OUTPUT"\``,
      };
    }
  }
}

function endsEarly(node: CommandNode): boolean {
  const { name, args } = findExitSource(node);
  return earlyReaders.some(([reader, early]) => reader.test(name) && early.test(args.join(' ')));
}

/** Returns whether the change at this offset may still be at work when it writes into the pipe. */
function writes(writer: CommandNode, start: number, { events }: StepTrace): boolean {
  const covers = ({ pos, end }: SyntaxNode) => start >= pos && start < end;
  // A server has made its change before it answers.
  const isRequest = events.some(
    (each) =>
      each.kind === 'call' && each.at.start === start && /^(?:curl|wget)$/.test(each.call.name),
  );
  return covers(writer) && !listSubstitutions(writer).some(covers) && !isRequest;
}
