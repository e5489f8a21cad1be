// Leaves out a test that needs what this system lacks. The test commands name and count it; with `--strict` they fail.
import { existsSync } from 'node:fs';
import { TestRunner } from 'vitest';
import { findProgram } from '../../scripts/processes/find-program.ts';

/** Options of a test or suite. */
export function needs(what: string, isHere: boolean) {
  return isHere ? {} : { skip: true, meta: { lacks: what } };
}

/** Options of a test or suite. */
export function needsPrograms(...names: readonly string[]) {
  const missing = names.filter((name) => findProgram(name) === undefined);
  return needs(missing.join(', '), missing.length === 0);
}

/** Options of a test that asks git about this project, which may have been unpacked from an archive. */
export const needsCheckout = {
  ...needs('a git checkout', existsSync('.git')),
  ...needsPrograms('git'),
};

/** Ends the running test as left out. In a hook of a suite it throws: give that suite `needsPrograms`. */
export function requirePrograms(...names: readonly string[]): void {
  const { meta } = needsPrograms(...names);
  if (meta === undefined) return;
  const test = TestRunner.getCurrentTest();
  if (test === undefined) throw new Error(`Not installed: ${meta.lacks}`);
  Object.assign(test.meta, meta);
  test.context.skip(`not installed: ${meta.lacks}`);
}
