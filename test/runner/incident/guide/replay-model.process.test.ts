// Whatever an operator answers, and wherever they quit and resume, a browser that replays the journal stands at the step
// that the guide is asking about, with the same values. `SEED=7` repeats one run.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  offerStep,
  Replay,
  readIncidentText,
  relocateIncident,
  SiteLibrary,
} from '../../../../runner/incident/log/index.ts';
import { parseRunbook, publishPage } from '../../../../runner/index.ts';
import { scheduleSeeds } from '../../../support/seeds.ts';
import { fence, livePage } from '../../cli/live-page.ts';
import { page } from '../../cli/run-cli.ts';
import { inFolder } from '../../consent/person.ts';
import { loop, table } from '../../plan/walk/walk-pages.ts';
import { journalPath } from './guide-page.ts';

/** Each call prints the next of the drawn numbers. */
const draw = 'head -n 1 numbers; tail -n +2 numbers >rest; mv rest numbers';
const change = (name: string, text: string) =>
  fence(`bash name=${name} risk=mutating`, `echo "${text}" && test "$(sh draw.sh)" -gt 0`) +
  fence('bash undo', `echo "undo ${text}"`);
const ask = (name: string, ...rows: string[]) =>
  fence(`bash name=${name} risk=read-only`, 'echo "state $(sh draw.sh) disk-$(sh draw.sh)"') +
  table(...rows, 'anything else | Continue');
const texts = {
  'a.md': page(
    fence('bash name=list risk=read-only', 'NODES=$(echo a b)') +
      ask(
        'diagnose',
        '`state 0 <DISK word>` | [Clean](#clean)',
        '`state 1 <DISK word>` | [Roll](b.md)',
        '`state 2 <DISK word>` | [Roll](b.md)',
        'still the same | Undo and continue',
      ) +
      change('last', 'last') +
      `## Clean\n\n${change('clean', '$DISK')}${ask('cleaned', '`state 0 <word>` | Undo')}`,
  ),
  'b.md': page(
    loop() + change('stop', '$NODE') + ask('stopped', '`state 0 <word>` | Undo and continue'),
    '  parameters:\n    NODES: { description: The nodes., example: a, type: list }\n',
  ),
};
const library = new SiteLibrary(
  Object.entries(texts).map(([path, text]) =>
    publishPage(parseRunbook({ path, text }).runbook, '/', (link) => link),
  ),
);

function expectSamePlace(folder: string, screen: string, story: string): void {
  const text = readFileSync(join(folder, journalPath(folder)), 'utf8');
  const replay = new Replay(library, relocateIncident(readIncidentText(text), [], 'a.md'));
  const card = screen.slice(screen.search(/Step \d+ of (?![\s\S]*Step \d+ of )/));
  const { position } = replay.cursor;
  expect(position?.step.id, story).toBe(/^.*? {2}(\S+)/.exec(card)?.[1]);
  if (position === undefined) return;
  const { values } = offerStep(replay, position.file, [position.step]);
  const shown = Array.from(card.matchAll(/^ {2}(NODE|DISK)=(\S+)$/gm), ([, name, value]) => [
    name,
    value,
  ]);
  expect(values, story).toMatchObject(Object.fromEntries(shown));
}

test.each(scheduleSeeds(4, 60))('with the seed %i', async (seed) => {
  const many = (most: number) => fc.array(fc.nat(most), { minLength: 300, maxLength: 300 });
  const [[numbers = [], answers = []] = []] = await fc.sample(fc.tuple(many(3), many(9)), {
    seed,
    numRuns: 1,
    unbiased: true,
  });
  const files = { ...texts, 'draw.sh': draw, numbers: `${numbers.join('\n')}\n` };
  const { folder } = await livePage('', '', files);
  let before = '';
  let compared = 0;
  const reply = (prompt: string, screen: string): string | undefined => {
    if (prompt.startsWith('Reason')) return 'drawn';
    const keys = Array.from(prompt.matchAll(/(?:^|· )(Enter|[yrusbfq])\s/g), ([, key]) => key);
    if (keys.includes('s')) {
      expectSamePlace(folder, screen, `seed ${seed}\n${before}${screen}`);
      compared += 1;
    }
    // Half of the answers are the first choice, so that the run gets somewhere.
    const drawn = answers.shift() ?? 0;
    const key = keys[drawn < 5 ? 0 : drawn % keys.length];
    return compared > 25 ? undefined : key?.replace('Enter', '');
  };
  for (let more: string[] = []; compared <= 25; more = ['--resume']) {
    const screen = await inFolder(folder, ['guide', 'a.md', ...more], reply);
    before += screen;
    if (!screen.includes('To continue:')) break;
  }
  expect(compared, before).toBeGreaterThan(1);
});
