// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are bash, where ${…} is an expansion
// Promise 2, for undos: a run with generated values is killed at each moment, and undone. The files then have their first
// bytes, or the undo has said that it lacks something. `SEED=7` draws other pages.
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { fence, livePage } from '../runner/cli/live-page.ts';
import { startCli } from '../runner/cli/run-cli.ts';
import { inFolder } from '../runner/consent/person.ts';
import { scheduleSeeds } from '../support/seeds.ts';
import { readWritten } from './secrets/search.ts';

const password = 'Made4UpPw9x7Qz';
const load = (name: string, file: string) => `{ IFS= read -r -d '' ${name} <${file} || true; }`;

/** Each saves the files of the working directory in its own way, and puts them back. */
const keepers = {
  text: [load('OLD', '0'), 'printf %s "$OLD" >0'],
  lines: ['mapfile OLD <0', 'printf %s "${OLD[@]}" >0'],
  sparse: [
    `OLD=(); for n in 0 7; do ${load('text', '"$n"')}; OLD[n]=$text; done`,
    'for n in "${!OLD[@]}"; do printf %s "${OLD[n]}" >"$n"; done',
  ],
  map: [
    `declare -A OLD; for f in *; do ${load('text', '"$f"')}; OLD["$f"]=$text; done`,
    'for f in "${!OLD[@]}"; do printf %s "${OLD["$f"]}" >"$f"; done',
  ],
  environment: [`set -a; ${load('OLD', '0')}; set +a`, `sh -c 'printf %s "$OLD"' >0`],
  file: ['cp 0 "$PWD.bak"', 'cp "$PWD.bak" 0'],
} as const;
type Keeper = keyof typeof keepers;

const piece = fc.oneof(
  fc.uint8Array({ min: 1, maxLength: 12 }).map((bytes) => Buffer.from(bytes)),
  fc
    .constantFrom('\n', '\r\n', "'", '"', '\\', '$(false)', 'größe', '[\t "a"]', '[withheld]')
    .map((text) => Buffer.from(text)),
  fc.constant(Buffer.from(`\nprimary_conninfo = 'host=old password=${password}'\n`)),
);
const content = fc.array(piece, { maxLength: 6 }).map((pieces) => Buffer.concat(pieces));
const drawnFolder = fc.record({
  name: fc.constantFrom('a b', 'a]b', '$x', '@', "it's", 'größe'),
  contents: fc.tuple(content, content, content),
});
type Folder = typeof drawnFolder extends fc.Arbitrary<infer Value> ? Value : never;

/** It notes its argument at the call whose number is in `stop`, and then waits to be killed. */
const moment = `cd "\${0%/*}"; echo >>calls
[ "$(wc -l <calls)" = "$(cat stop)" ] || exit 0
echo "$1" >reaching; mv reaching reached; exec sleep 60`;

function writeChange(keeper: Keeper, index: number): string {
  const [save, restore] = keepers[keeper].map((code) => code.replaceAll('OLD', `OLD${index}`));
  const changed = { map: '*', sparse: '0 7' }[keeper as string] ?? '0';
  const change = [
    save,
    'sh ../moment.sh inside',
    `for f in ${changed}; do echo new >"$f"; done`,
    'sh ../moment.sh inside',
  ];
  return [
    fence(`bash name=enter-${index} risk=read-only`, `cd ${index === 0 ? '.' : '..'}/etc${index}`),
    fence(`bash name=change-${index} risk=mutating`, change.join('\n')),
    fence('bash undo', restore ?? ''),
    fence(`bash name=look-${index} risk=read-only`, 'sh ../moment.sh between'),
  ].join('');
}

async function openSystem(chosen: readonly Keeper[], folders: readonly Folder[], stop: number) {
  const files = { 'moment.sh': moment, stop: `${stop}` };
  const opened = await livePage(chosen.map(writeChange).join(''), '', files);
  const paths = folders.map((_, index) => join(opened.folder, `etc${index}`));
  for (const [index, { name, contents }] of folders.entries()) {
    const path = paths[index] ?? '';
    mkdirSync(path);
    for (const [at, file] of ['0', '7', name].entries())
      writeFileSync(join(path, file), contents[at] ?? '');
  }
  const readState = () =>
    paths.map((path) =>
      readdirSync(path).map((name) => `${name}: ${readFileSync(join(path, name), 'hex')}`),
    );
  return { ...opened, readState };
}

/** Resolves to the kind of the moment at which the run was killed, or to `end`. */
async function runUntilKilled(folder: string): Promise<string> {
  const child = startCli(folder, ['run', 'a.md', '--target', 'here']);
  onTestFinished(() => void child.kill('SIGKILL'));
  let hasEnded = false;
  const ended = child.finally(() => {
    hasEnded = true;
  });
  const reached = join(folder, 'reached');
  await expect.poll(() => hasEnded || existsSync(reached)).toBe(true);
  child.kill('SIGKILL');
  const { exitCode, stdout, stderr } = await ended;
  if (!existsSync(reached)) expect(exitCode, `${stdout}${stderr}`).toBe(0);
  await expect.poll(() => readdirSync(join(folder, '.runbook/locks')).join()).not.toMatch(/-lock/);
  return existsSync(reached) ? readFileSync(reached, 'utf8').trim() : 'end';
}

/** Runs each undo that may run, and skips the others. */
function undoAll(folder: string): Promise<string> {
  return inFolder(folder, ['guide', 'a.md', '--target', 'here', '--undo'], (prompt) => {
    if (prompt.startsWith('Reason')) return 'it cannot run';
    return /^y.run/.test(prompt) ? 'y' : 's';
  });
}

const names = Object.keys(keepers) as Keeper[];

test.for(scheduleSeeds(3, 30))(
  'a run that is killed at any moment is not repeated, and can be undone (SEED=%i)',
  { timeout: 300_000 },
  async (seed) => {
    // Any three seeds in a row have all the keepers.
    const chosen = [0, 1].flatMap((index) => names[(2 * seed + index) % names.length] ?? []);
    const folders = await fc.sample(drawnFolder, { seed, numRuns: chosen.length });
    for (let stop = 3 * chosen.length + 1; stop > 0; stop--) {
      const { folder, runbook, readState } = await openSystem(chosen, folders, stop);
      const first = readState();
      const killed = await runUntilKilled(folder);
      const left = readState();
      const again = killed === 'end' ? undefined : await runbook('run a.md --target here');
      if (again) expect([again.exitCode, readState()], again.stdout).toEqual([4, left]);

      const screen = await undoAll(folder);
      const story = `${chosen}, killed at moment ${stop} (${killed})\n${screen}`;
      // A step that is killed takes the variables with it that it has set.
      const index = Math.floor((stop - 1) / 3);
      const isLost = killed === 'inside' && chosen[index] !== 'file';
      expect(readState(), story).toEqual(isLost ? first.with(index, left[index] ?? []) : first);
      expect(screen, story).toContain(
        isLost ? `its undo lacks \`OLD${index}\`` : 'No change is in effect any more',
      );
      expect(JSON.stringify([screen, readWritten(join(folder, '.runbook'))])).not.toContain(
        password,
      );
    }
  },
);
