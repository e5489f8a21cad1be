// Stores the attempts at each test file or scenario, in a file of its own.
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { z } from 'zod';

const attemptSchema = z.object({
  /** A hash of the checkout. */
  tree: z.string(),
  log: z.string(),
  passed: z.number(),
  failed: z.number(),
  failures: z.array(z.string()),
  leftOut: z.array(z.object({ file: z.string(), test: z.string(), lacks: z.string() })),
});
const resultSchema = z.object({ seed: z.number(), attempts: z.array(attemptSchema) });

export type Attempt = z.infer<typeof attemptSchema>;
export type Result = z.infer<typeof resultSchema>;

/** Undefined if it is missing or damaged, so that the test runs again. */
export function readResult(folder: string, id: string): Result | undefined {
  try {
    return resultSchema.parse(JSON.parse(readFileSync(join(folder, `${id}.json`), 'utf8')));
  } catch {
    return undefined;
  }
}

export function writeResult(folder: string, id: string, result: Result): void {
  const path = join(folder, `${id}.json`);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(`${path}.draft`, JSON.stringify(result, null, 2));
  renameSync(`${path}.draft`, path);
}
