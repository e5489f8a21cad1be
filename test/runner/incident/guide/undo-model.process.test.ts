// Seeded pages, failures and edits in real shells. After everything is undone, the state is the first one, or the run
// has said that it may not be.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { scheduleSeeds } from '../../../support/seeds.ts';
import { fence, livePage } from '../../cli/live-page.ts';
import { page } from '../../cli/run-cli.ts';
import { inFolder } from '../../consent/person.ts';

const drawnChange = fc.record({
  file: fc.constantFrom('a', 'b'),
  /** How the step tells `tool.sh` its file. */
  target: fc.constantFrom('export', 'source'),
  saves: fc.constantFrom('variable', 'backup'),
  fails: fc.constantFrom('never', 'never', 'before', 'after', 'timeout'),
});
const drawnRun = fc.record({
  changes: fc.array(drawnChange, { minLength: 1, maxLength: 3 }),
  afterFailure: fc.constantFrom('retry', 'retry on top', 'resume', 'undo'),
  isEdited: fc.boolean(),
});
type Drawn<Arbitrary> = Arbitrary extends fc.Arbitrary<infer Value> ? Value : never;

const files = {
  a: 'first a',
  b: 'first b',
  'a.env': 'export FILE=a',
  'b.env': 'export FILE=b',
  'tool.sh': 'printf %s "$1" >"$FILE"',
};

/** The steps have no names, so an edit above them changes their ids. */
function writeChange(
  { file, target, saves, fails }: Drawn<typeof drawnChange>,
  at: number,
): string {
  const once = (code: string) => `{ test -e tried${at} || { touch tried${at}; ${code}; }; }`;
  const commands = [
    target === 'export' ? `export FILE=${file}` : `. ./${file}.env`,
    ...(fails === 'before' ? [once('false')] : []),
    saves === 'variable' ? `OLD=$(cat ${file})` : `cp ${file} backup${at}`,
    `sh tool.sh changed${at}`,
    ...(fails === 'after' ? [once('false')] : []),
    ...(fails === 'timeout' ? [once('sleep 20')] : []),
  ];
  const undo =
    saves === 'variable' ? 'sh tool.sh "$OLD"' : `OLD=$(cat backup${at}) && sh tool.sh "$OLD"`;
  const limit = fails === 'timeout' ? 'timeout=1s' : '';
  return (
    fence(`bash risk=mutating ${limit}`, commands.join(' && ')) +
    fence('bash undo timeout=30s', undo)
  );
}

/** Runs whatever may run, and skips what may not. */
function createPerson({ afterFailure }: Drawn<typeof drawnRun>, wantsUndo: boolean) {
  let prompts = 0;
  return (prompt: string, screen: string): string | undefined => {
    const step = screen.slice(screen.lastIndexOf('Step '));
    const isUndo = step.includes('undo-step-');
    prompts += 1;
    if (prompts > 40) throw new Error(`The guide does not end:\n${screen}`);
    if (prompt.startsWith('Reason')) return 'it cannot run';
    if (/^Enter.end/.test(prompt)) return '';
    if (prompt.startsWith('y or n')) return 'y';
    if (prompt.includes('retry')) {
      if (isUndo) return 's';
      return { retry: 'r', 'retry on top': 'r', resume: undefined, undo: 'u' }[afterFailure];
    }
    const isDeclined = afterFailure === 'retry on top' && isUndo && !wantsUndo;
    return /\brun\b/.test(prompt) && !isDeclined ? 'y' : 's';
  };
}

/** The ways in which the undo says that it has not restored everything. */
const admission =
  /first set |may have replaced the copy|may not fit|could not be judged|\d+ failed/;

test('after everything is undone, the state is the first one, or the run has said that it is not', {
  timeout: 300_000,
}, async () => {
  let restored = 0;
  const seeds = scheduleSeeds(14, 60);
  for (const seed of seeds) {
    const [drawn] = (await fc.sample(drawnRun, { seed, numRuns: 1 })) as [Drawn<typeof drawnRun>];
    const body = drawn.changes.map(writeChange).join('');
    const { folder } = await livePage(body, '', files);
    const guide = (...words: string[]) =>
      inFolder(folder, ['guide', 'a.md', ...words], createPerson(drawn, words.includes('--undo')));
    let screen = await guide();
    while (screen.includes('To continue:')) screen = await guide('--resume');
    if (drawn.isEdited) {
      const added = fence('bash risk=mutating', 'true') + fence('bash undo', 'echo wrong >a');
      writeFileSync(join(folder, 'a.md'), page(added + body));
    }
    const undoing = await guide('--undo');
    const state = ['a', 'b'].map((name) => readFileSync(join(folder, name), 'utf8'));
    const story = `seed ${seed}: ${JSON.stringify(drawn)}\n${screen}\n${undoing}`;
    if (admission.test(undoing)) expect(state, story).not.toContain('wrong\n');
    else {
      expect(state, story).toEqual([files.a, files.b]);
      restored += 1;
    }
  }
  expect(restored, 'runs that restored everything').toBeGreaterThanOrEqual(
    Math.floor(seeds.length / 7),
  );
});
