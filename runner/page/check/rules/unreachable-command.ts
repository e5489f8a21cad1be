import { type CheckedPage, codeSpan, type Violation } from '../rule.ts';

/** Commands below an unconditional `exit` look like a part of the step, which passes without them. */
export function* unreachableCommand({ scripts, lines }: CheckedPage): Iterable<Violation> {
  for (const { step, commands } of scripts) {
    for (const { words, followedAt } of commands) {
      const [name, argument] = words.map(({ text }) => text);
      // `exec` without a program only redirects.
      const ends = name === 'exit' || (name === 'exec' && argument !== undefined);
      if (!ends || followedAt === undefined) continue;
      yield {
        code: 'check/unreachable-command',
        span: codeSpan(lines, step, { start: followedAt, end: step.code.length }),
        message: `Unexpected command after \`${name}\`, expected none: it would not run`,
        hint: `remove the \`${name}\`, or the commands after it`,
      };
    }
  }
}
