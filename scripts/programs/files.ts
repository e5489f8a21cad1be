// The files that each command of engram-ops depends on, for `inputs.commands` in runbook.config.ts. They follow from the
// imports. A file that test clusters or every call need is left out, so that it concerns every step.
import { globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Command } from 'commander';

const root = join(import.meta.dirname, '../..');

/** As in `from './a.ts'` and `import('./a.ts')`. An import of types counts too, which errs on the safe side. */
const importPattern = /\b(?:from |import\(\s*)'(\.[^']+)'/g;

const known = new Map<string, readonly string[]>();

function readImports(file: string): readonly string[] {
  const imports =
    known.get(file) ??
    [...readFileSync(join(root, file), 'utf8').matchAll(importPattern)].map(([, path = '']) =>
      join(dirname(file), path),
    );
  known.set(file, imports);
  return imports;
}

/** Returns the files, and all that they import, without going on from those in `ends`. */
function followImports(files: readonly string[], ends: ReadonlySet<string>): ReadonlySet<string> {
  const reached = new Set(files);
  // The set grows while it is read.
  for (const file of reached)
    for (const next of readImports(file)) if (!ends.has(next)) reached.add(next);
  return reached;
}

/** A file may define several groups of commands, such as `rebalance` and `balance`. */
async function listGroups(file: string): Promise<readonly string[]> {
  const exported: readonly unknown[] = Object.values(await import(join(root, file)));
  return exported
    .map((create) => (typeof create === 'function' ? create(() => undefined) : undefined))
    .flatMap((group) => (group instanceof Command ? group.name() : []));
}

const definitions = globSync('ops/commands/*/command.ts', { cwd: root }).toSorted();
const shared = followImports(['ops/main.ts', 'cluster/main.ts'], new Set(definitions));

export const commands: Record<string, readonly string[]> = {};
for (const file of definitions) {
  const files = [...followImports([file], shared)];
  for (const group of await listGroups(file)) commands[`engram-ops ${group}`] = files;
}

// A validation runs other commands, as in `command('backup', 'run')`, which its imports do not show.
const ofValidation = commands['engram-ops validate'] ?? [];
const called = ofValidation
  .flatMap((file) => [...readFileSync(join(root, file), 'utf8').matchAll(/\bcommand\(\s*'(\w+)'/g)])
  .flatMap(([, group]) => commands[`engram-ops ${group}`] ?? []);
commands['engram-ops validate'] = [...new Set([...ofValidation, ...called])];
