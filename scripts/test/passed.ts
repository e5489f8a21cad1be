// Remembers which test files and checks have passed in this checkout, and under which key.
import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { execa } from 'execa';
import { z } from 'zod';
import { checks } from './checks.ts';
import { groups, readByNoOther } from './groups.ts';
import { fullTestKeys, keyOf, matchesAny, type Tree, testKeys } from './keys.ts';

/** Apart, because a file that has passed in `npm test` has not run its exhaustive tests. */
const storeOf = (isFull: boolean) => `.cache/passed-${isFull ? 'full' : 'tests'}.json`;

/** By test file, or by the name of a check. */
const passedSchema = z.record(z.string(), z.object({ key: z.string(), tests: z.number() }));
export type Passed = z.infer<typeof passedSchema>;

/** Variables that tests read. */
const variables = /^(?:SEEDS?|SCHEDULES|RUNS|UPDATE|CHROMIUM_PATH|ENGRAM_.*|RUNBOOK_.*)$/;

/** Empty if the store is missing or damaged. */
export function readPassed(isFull: boolean): Passed {
  try {
    return passedSchema.parse(JSON.parse(readFileSync(storeOf(isFull), 'utf8')));
  } catch {
    return {};
  }
}

export function writePassed(passed: Passed, isFull: boolean): void {
  const store = storeOf(isFull);
  mkdirSync(dirname(store), { recursive: true });
  writeFileSync(store, JSON.stringify(passed));
}

/** Of all test files and checks, as the files are now. Undefined outside a git checkout. */
export async function readKeys(isFull: boolean): Promise<ReadonlyMap<string, string> | undefined> {
  const tree = await readTree();
  if (tree === undefined) return undefined;
  const env = Object.entries(process.env).filter(([name]) => variables.test(name));
  const also = [process.version, process.getuid?.(), env.toSorted()];
  const ofChecks = checks.map(({ name, ignores }): [string, string] => {
    const paths = [...tree.keys()].filter((path) => !matchesAny(path, ignores));
    return [name, keyOf(paths, tree, also)];
  });
  const ofTests = isFull
    ? fullTestKeys(tree, groups, also)
    : testKeys(tree, { groups, readByNoOther }, also);
  return new Map([...ofChecks, ...ofTests]);
}

async function readTree(): Promise<Tree | undefined> {
  const words = ['ls-files', '-z', '--cached', '--others', '--exclude-standard'];
  const { failed, stdout } = await execa('git', words, { reject: false });
  if (failed || stdout === '') return undefined;
  const tree = new Map<string, string>();
  for (const path of stdout.split('\0')) {
    const found = path === '' ? undefined : statSync(path, { throwIfNoEntry: false });
    if (!found?.isFile()) continue;
    tree.set(
      path,
      `${found.mode} ${createHash('sha256').update(readFileSync(path)).digest('hex')}`,
    );
  }
  return tree;
}
