// Keeps what Node has compiled for one file of process tests, for the next one. Otherwise each worker would strip the types
// of the sources again, and each program would start without its cache in that file's own temporary folder.
import { mkdirSync, symlinkSync } from 'node:fs';
import { enableCompileCache, flushCompileCache } from 'node:module';
import { join } from 'node:path';
import { afterAll } from 'vitest';

const folder = join(import.meta.dirname, '../../node_modules/.cache/compiled-tests');

/** `temporary` is the new temporary folder of this file of tests. */
export function shareCompileCache(temporary: string): void {
  mkdirSync(folder, { recursive: true });
  symlinkSync(folder, join(temporary, 'node-compile-cache'));
  enableCompileCache(folder);
  // Vitest ends its workers with a signal, so Node would never write the cache.
  afterAll(() => flushCompileCache());
}
