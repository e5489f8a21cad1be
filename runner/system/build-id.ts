// Identifies the code of the runner, so that no build reads the cache of another.
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { packageName } from './version.ts';

/** Defined by the bundler, with `identifySources`. */
declare const RUNBOOK_BUILD_ID: string | undefined;

/** The sources and their bundle have the same id, so they share the pages that either has parsed. */
export const buildId = typeof RUNBOOK_BUILD_ID === 'string' ? RUNBOOK_BUILD_ID : identifyCheckout();

/** Returns a hash of the runner's sources and libraries in the checkout at `root`, for the package with this name. */
export function identifySources(root: string, name: string): string {
  // A bundle never calls this, and would lose milliseconds by loading the module.
  const hash = process.getBuiltinModule('node:crypto').createHash('sha256').update(name);
  const files = globSync(['runner/**/*.{ts,json}', 'package-lock.json'], { cwd: root });
  for (const file of files.sort()) hash.update(file).update(readFileSync(join(root, file)));
  return hash.digest('hex').slice(0, 16);
}

/** Undefined if another tool has bundled the sources, as Astro does. Nothing is cached then. */
function identifyCheckout(): string | undefined {
  if (!import.meta.url.endsWith('.ts')) return undefined;
  return identifySources(fileURLToPath(new URL('../..', import.meta.url)), packageName);
}
