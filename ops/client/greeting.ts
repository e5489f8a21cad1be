// A login may print a greeting and a banner. A line on both streams tells where the command's own output begins.
import { Transform } from 'node:stream';

const word = 'engram-ops-output-begins';
export const startLine = `${word}\n`;

export function announceStart(script: string): string {
  return `echo ${word}; echo ${word} >&2; ${script}`;
}

/** Passes on what follows the start line. If that never comes, `onMissing` gets all: it says why the login failed. */
export function dropGreeting(onMissing: (text: string) => void): Transform {
  let held: Buffer | null = Buffer.alloc(0);
  return new Transform({
    transform(part: Buffer, _encoding, done) {
      if (held === null) return done(null, part);
      const all = Buffer.concat([held, part]);
      const at = all.indexOf(startLine);
      held = at < 0 ? all : null;
      done(null, at < 0 ? undefined : all.subarray(at + startLine.length));
    },
    flush(done) {
      if (held !== null) onMissing(held.toString());
      done();
    },
  });
}
