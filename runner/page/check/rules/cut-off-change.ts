import type { CommandNode } from 'unbash';
import { findExitSource } from '../../bash/exit-source.ts';
import { listStepNodes } from '../changes/possible-changes.ts';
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
  for (const { step, changes } of traces) {
    if (step.language !== 'shell' || changes.length === 0) continue;
    for (const { commands, pos } of listStepNodes(step).filter((node) => node.type === 'Pipeline')) {
      const reader = commands.findLast(endsEarly);
      const change = reader && changes.find(({ at }) => at.start >= pos && at.start < reader.pos);
      if (!reader || !change) continue;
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
