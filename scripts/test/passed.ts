// Remembers which test files and checks have passed in this checkout, and under which key.
import { createHash, randomUUID } from 'node:crypto';
import { mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { execa } from 'execa';
import { z } from 'zod';
import { checks } from './checks.ts';
import type { Count } from './count.ts';
import { groups, readByNoOther } from './groups.ts';
import { keyOf, matchesAny, type Tree, testKeys } from './keys.ts';

const store = '.cache/passed-tests.json';

/** By test file, or by the name of a check. */
const passedSchema = z.record(z.string(), z.object({ key: z.string(), tests: z.number() }));
export type Passed = z.infer<typeof passedSchema>;

/** Variables that tests read. */
const variables = /^(?:SEEDS?|SCHEDULES|RUNS|UPDATE|CHROMIUM_PATH|ENGRAM_.*|RUNBOOK_.*)$/;

/** Empty if the store is missing or damaged. */
export function readPassed(): Passed {
  try {
    return passedSchema.parse(JSON.parse(readFileSync(store, 'utf8')));
  } catch {
    return {};
  }
}

export function writePassed(passed: Passed): void {
  mkdirSync(dirname(store), { recursive: true });
  writeFileSync(store, JSON.stringify(passed));
}

/** Of all test files and checks, as the files are now. Undefined outside a git checkout. */
export async function readKeys(seed: number): Promise<ReadonlyMap<string, string> | undefined> {
  const tree = await readTree();
  if (tree === undefined) return undefined;
  const also = [process.version, process.getuid?.(), readVariables(), seed];
  const ofChecks = checks.map(({ name, ignores }): [string, string] => {
    const paths = [...tree.keys()].filter((path) => !matchesAny(path, ignores));
    return [name, keyOf(paths, tree, also)];
  });
  const ofTests = testKeys(tree, { groups, readByNoOther }, also);
  return new Map([...ofChecks, ...ofTests]);
}

/** A pass counts only if its inputs stayed the same while it ran. */
export async function remember(
  tried: readonly string[],
  { passedFiles, leftOut = [] }: Count,
  before: ReadonlyMap<string, string>,
  seed: number,
): Promise<void> {
  const now = await readKeys(seed);
  const passed = readPassed();
  for (const id of tried) {
    // Playwright does not list a file whose tests all belong to the full run.
    const isEmpty = id.endsWith('.e2e.ts') && passedFiles !== undefined && leftOut.length === 0;
    const [key, tests] = [before.get(id), passedFiles?.get(id) ?? (isEmpty ? 0 : undefined)];
    if (key !== undefined && tests !== undefined && key === now?.get(id))
      passed[id] = { key, tests };
    else delete passed[id];
  }
  writePassed(passed);
}

/** Of all files but the record, which the full run writes itself. Outside a git checkout it is new each time. */
export async function hashTree(): Promise<string> {
  const tree = await readTree();
  return tree === undefined
    ? randomUUID()
    : keyOf(
        [...tree.keys()].filter((path) => !path.startsWith('src/assets/record/')),
        tree,
        null,
      );
}

/** Of all files but the tests. Outside a git checkout it is new each time. */
export async function hashSiteInputs(): Promise<string> {
  const tree = await readTree();
  if (tree === undefined) return randomUUID();
  const paths = [...tree.keys()].filter((path) => !path.startsWith('test/'));
  return keyOf(paths, tree, [process.version, readVariables()]);
}

function readVariables(): readonly (readonly [string, string | undefined])[] {
  return Object.entries(process.env)
    .filter(([name]) => variables.test(name))
    .toSorted();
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
