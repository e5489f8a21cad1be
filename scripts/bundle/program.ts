// Bundles a program into a file with its source and V8 code cache, and a small file that loads it.
import { createHash } from 'node:crypto';
import {
  mkdir,
  mkdtemp,
  readdir,
  readFile,
  rename,
  rm,
  stat,
  utimes,
  writeFile,
} from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type BuildOptions, build } from 'esbuild';
import { execa } from 'execa';
import { bundleLibraries, leaveLibraries, libraryFiles } from './libraries.ts';
import { precomputed } from './precomputed.ts';
import { unusedParts } from './unused-parts.ts';

export type Program = {
  /** File name without `.cjs`. */
  readonly name: string;
  /** Entry module, relative to the project's root. */
  readonly entry: string;
  /** Arguments of a typical start, for recording the code cache. It must exit by itself or print a line. */
  readonly usual: readonly string[];
};

/** Milliseconds for which the code of earlier bundles is kept, for processes that are just starting with it. */
const keptMs = 3_600_000;
/** Timeout of the recorded start in milliseconds. */
const usualStartMs = 30_000;

const common = {
  bundle: true,
  platform: 'node',
  // CommonJS starts faster than an ES module.
  format: 'cjs',
  target: 'node22.18',
  // Keeps the names for stack traces.
  minifyWhitespace: true,
  minifySyntax: true,
  logLevel: 'warning',
  write: false,
} satisfies BuildOptions;

/** Writes `node_modules/.cache/engram/NAME.cjs` atomically, because programs may be starting at the same time. */
export async function bundleProgram(root: string, program: Program): Promise<void> {
  const { name, entry, usual } = program;
  const folder = join(root, 'node_modules/.cache/engram');
  // Files that are changed while the bundler reads them must count as newer than the bundle.
  const begunAt = new Date();
  await mkdir(folder, { recursive: true });
  const source = await textOf({
    ...common,
    absWorkingDir: root,
    stdin: { contents: entry, resolveDir: root, loader: 'ts' },
    define: { 'import.meta.url': 'programUrl', BUNDLED_AS: '__filename' },
    banner: {
      js: '(function (exports, require, module, __filename, __dirname, programUrl) {',
    },
    footer: { js: '})' },
    plugins: [unusedParts, precomputed, ...leaveLibraries(name)],
  });
  const file = await withCode(source, usual);
  const codeName = `${name}-${createHash('sha256').update(file).digest('hex').slice(0, 16)}.code`;
  const loader = await textOf({
    ...common,
    entryPoints: [join(import.meta.dirname, 'load-program.ts')],
    define: { PROGRAM_NAME: JSON.stringify(name), PROGRAM_CODE: JSON.stringify(codeName) },
  });
  await putWhole(join(folder, codeName), file);
  await putWhole(join(folder, `${name}.cjs`), loader, begunAt);
  await removeFormer(folder, name, codeName);
}

/** Writes the libraries if they are missing, or older than the packages or their list. */
export async function provideLibraries(root: string): Promise<void> {
  const folder = join(root, 'node_modules/.cache/engram');
  const changedAt = (path: string) =>
    stat(path).then(
      ({ mtimeMs }) => mtimeMs,
      () => 0,
    );
  const sources = [join(root, 'package-lock.json'), join(import.meta.dirname, 'libraries.ts')];
  const kept = await Promise.all(libraryFiles.map((file) => changedAt(join(folder, file))));
  if (Math.min(...kept) > Math.max(...(await Promise.all(sources.map(changedAt))))) return;
  await mkdir(folder, { recursive: true });
  const draft = await mkdtemp(join(folder, 'libraries-'));
  try {
    await bundleLibraries(root, draft, common);
    for (const file of libraryFiles) await rename(join(draft, file), join(folder, file));
  } finally {
    await rm(draft, { recursive: true, force: true });
  }
}

async function textOf(options: BuildOptions & { write: false }): Promise<string> {
  const { outputFiles } = await build(options);
  return outputFiles[0]?.text ?? '';
}

/**
 * Format: length of the code in four bytes, code, source. Only contains the code of functions that a typical start
 * calls, which loads in half the time of the complete code. The rest is compiled on demand.
 */
async function withCode(source: string, usual: readonly string[]): Promise<Buffer> {
  const folder = await mkdtemp(join(tmpdir(), 'engram-code-'));
  try {
    const [sourceFile, codeFile] = [join(folder, 'program.cjs'), join(folder, 'code')];
    await writeFile(sourceFile, source, 'latin1');
    const recorder = join(import.meta.dirname, 'record-code.ts');
    const started = execa(process.execPath, [recorder, sourceFile, codeFile, ...usual], {
      // Without the caller's environment, which may refer to a real cluster.
      extendEnv: false,
      env: { ENGRAM_DATA_DIR: join(folder, 'data'), ENGRAM_OPS_HOME: join(folder, 'clusters') },
      reject: false,
      timeout: usualStartMs,
    });
    started.stdout.once('data', () => started.kill());
    const { stderr } = await started;
    const code = await readFile(codeFile).catch(() => {
      throw new Error(`Cannot record the code of a usual start:\n${stderr}`);
    });
    const length = Buffer.alloc(4);
    length.writeUInt32LE(code.length);
    // One byte per character, because esbuild writes ASCII.
    return Buffer.concat([length, code, Buffer.from(source, 'latin1')]);
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

async function putWhole(path: string, content: string | Buffer, time?: Date): Promise<void> {
  const draft = `${path}.${process.pid}`;
  try {
    await writeFile(draft, content);
    if (time !== undefined) await utimes(draft, time, time);
    await rename(draft, path);
  } finally {
    await rm(draft, { force: true });
  }
}

async function removeFormer(folder: string, name: string, current: string): Promise<void> {
  const former = new RegExp(`^${name}-[0-9a-f]{16}\\.code$`);
  for (const file of await readdir(folder)) {
    if (!former.test(file) || file === current) continue;
    // Another process may have removed it in the meantime.
    const found = await stat(join(folder, file)).catch(() => null);
    if (found !== null && found.mtimeMs < Date.now() - keptMs)
      await rm(join(folder, file), { force: true });
  }
}
