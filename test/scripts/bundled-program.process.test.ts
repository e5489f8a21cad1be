import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { bundleProgram } from '../../scripts/bundle/program.ts';
import { scratchFolder } from '../support/scratch.ts';

const root = resolve(import.meta.dirname, '../..');

async function bundle(folder: string, entry: string): Promise<void> {
  await bundleProgram(root, join(folder, 'build'), {
    name: 'tool',
    entry,
    sourcePath: '../ops/bundled.js',
    tooOld: (oldestNode) => `Node %s is older than ${oldestNode}`,
    libraries: [],
  });
}

function start(folder: string, args: readonly string[] = [], nodeFlags: readonly string[] = []) {
  const env = { TMPDIR: folder, NODE_COMPILE_CACHE: undefined, NODE_DEBUG_NATIVE: 'COMPILE_CACHE' };
  return execa({ env, reject: false })(process.execPath, [
    ...nodeFlags,
    join(folder, 'build/tool.cjs'),
    ...args,
  ]);
}

test('a bundled program gets its arguments, and finds the files of its package', async () => {
  const folder = await scratchFolder({});
  await bundle(
    folder,
    `console.log(process.argv.slice(2).join(' '), new URL('main.ts', import.meta.url).pathname);`,
  );
  const { stdout } = await start(folder, ['ä', '--two']);
  expect(stdout).toBe(`ä --two ${join(folder, 'ops/main.ts')}`);
});

test("the second run uses Node's compile cache, and late imports work with it", async () => {
  const folder = await scratchFolder({});
  await bundle(folder, `import('node:path').then(({ basename }) => console.log(basename('/ä')));`);
  await start(folder);
  const { stdout, stderr } = await start(folder);
  expect(stdout).toBe('ä');
  expect(stderr).toMatch(/cache for CommonJS \S+tool-program\.cjs was accepted/);
});

test('an old Node gets an error', async () => {
  const folder = await scratchFolder({
    'old.cjs': "Object.defineProperty(process.versions, 'node', { value: '25.9.0' });",
  });
  await bundle(folder, 'console.log(1);');
  expect(await start(folder, [], ['--require', join(folder, 'old.cjs')])).toMatchObject({
    exitCode: 2,
    stdout: '',
    stderr: 'Node 25.9.0 is older than 26',
  });
});
