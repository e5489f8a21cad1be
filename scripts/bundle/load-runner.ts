// Takes the place of `cli.ts` in the packed runner, and loads its files with V8 code from an earlier run. Node's own
// compile cache is written before a file has run, so it lacks all functions, which V8 compiles on their first call.
import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import module from 'node:module';
import { join } from 'node:path';
import { Script } from 'node:vm';

/** Defined by the bundler: a hash of the runner's code. */
declare const RUNBOOK_BUILD_ID: string;

type Exports = Record<string, unknown>;

/** Node keeps it apart by version, flags and user. Undefined in an old Node, and if the cache is disabled. */
const folder = module.getCompileCacheDir?.();
/** Each command calls other functions. */
const command = ['run', 'check', 'list'].find((name) => name === process.argv[2]);
const loaded = new Map<string, Exports>();

/** The bundle asks for the same few modules of Node some sixty times, and `require` is slower than a map. */
function load(name: string): Exports {
  const found = loaded.get(name) ?? loadFirst(name);
  loaded.set(name, found);
  return found;
}

function loadFirst(name: string): Exports {
  const isOwn = name === './cli.cjs' || name === './parser.cjs';
  return isOwn && folder !== undefined && command !== undefined
    ? evaluate(name, join(folder, `runbook-${RUNBOOK_BUILD_ID}-${command}-${name.slice(2)}.code`))
    : require(name);
}

function evaluate(name: string, codeFile: string): Exports {
  const filename = join(__dirname, name);
  const cachedData = attempt(() => readFileSync(codeFile));
  const script = new Script(readFileSync(filename, 'utf8'), { filename, cachedData });
  if (cachedData === undefined || script.cachedDataRejected)
    // Help and usage errors have called too little.
    process.once(
      'exit',
      (code) => code < 2 && !process.argv.includes('--help') && keep(script, codeFile),
    );
  const own = { exports: {} };
  script.runInThisContext()(own, own.exports, load, filename);
  return own.exports;
}

function keep(script: Script, codeFile: string): void {
  const draft = `${codeFile}.${process.pid}`;
  attempt(() => {
    writeFileSync(draft, script.createCachedData(), { flag: 'wx', mode: 0o600, flush: true });
    renameSync(draft, codeFile);
  });
  attempt(() => rmSync(draft, { force: true }));
}

/** A cache that cannot be read or written only costs time. */
function attempt<T>(action: () => T): T | undefined {
  try {
    return action();
  } catch {
    return undefined;
  }
}

export const { cli } = load('./cli.cjs');
