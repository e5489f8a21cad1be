// Each file of process tests has a temporary folder of its own, so that it finds what it left, and nothing of its neighbours.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll } from 'vitest';
import { shareCompileCache } from './compile-cache.ts';

// Short, because sockets below it have paths of 108 bytes at most.
const folder = mkdtempSync(join(tmpdir(), 't-'));
process.env['TMPDIR'] = folder;
shareCompileCache(folder);
afterAll(() => rmSync(folder, { recursive: true, force: true }));
