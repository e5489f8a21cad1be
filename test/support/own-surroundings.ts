// Each test file has a temporary folder of its own, so that it finds what it left, and nothing of its neighbours. A worker
// runs many files, so each also leaves the environment and the working directory as they were.
import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll } from 'vitest';
import { shareCompileCache } from './compile-cache.ts';
import { firstTemporaryFolder, replaceSurroundings } from './surroundings.ts';

// Short, because sockets below it have paths of 108 bytes at most.
const folder = mkdtempSync(join(firstTemporaryFolder, 't-'));
const restore = replaceSurroundings(process.cwd(), { ...process.env, TMPDIR: folder });
shareCompileCache(folder);
afterAll(() => {
  restore();
  rmSync(folder, { recursive: true, force: true });
});
