// Reads what `engram ping --json` prints: one line for each address, in their order.
import * as z from 'zod';

const pingSchema = z.object({ answered: z.boolean() });

/** Returns for each address whether it has answered, or undefined if the output is something else. */
export function readPings(output: string): readonly boolean[] | undefined {
  try {
    return output
      .trim()
      .split('\n')
      .map((line) => pingSchema.parse(JSON.parse(line)).answered);
  } catch {
    return undefined;
  }
}
