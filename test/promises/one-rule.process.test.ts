// `run`, `guide`, `mcp` and the browser get the same drawn pages, outputs and wishes of an operator, and execute exactly
// the commands that a small model allows. `SEED=7` repeats one story.
import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readIfThere } from '../runner/cli/run-cli.ts';
import { scratchFolder } from '../support/scratch.ts';
import { firstSeed, isReplay, scheduleSeeds } from '../support/seeds.ts';
import { openBrowser } from './one-rule/browser-way.ts';
import { Model, type Way } from './one-rule/model.ts';
import { inThisProcess, type Programs, realPrograms } from './one-rule/programs.ts';
import { act, drawStory, type Story, writeConfig, writePage } from './one-rule/story.ts';
import { playGuide, playMcp, playRun } from './one-rule/terminal-ways.ts';

const ways = ['run', 'guide', 'mcp', 'browser'] as const;
const obstacles = ['refusal', 'value', 'hold', 'leftover', 'second-person'];
const events = ['change-answer', 'skip', 'kill', 'resume', 'undo'];

/** Resolves to a seed for each obstacle and event, whose story has it in the guide. */
async function findTellingSeeds(): Promise<readonly number[]> {
  const wanted = new Set([...obstacles, ...events]);
  const found: number[] = [];
  for (let seed = firstSeed; wanted.size > 0; seed++) {
    if (seed > firstSeed + 1000) throw new Error(`No story has ${[...wanted].join(' or ')}`);
    const met = new Model(await drawStory(seed), 'guide')
      .listSittings()
      .flatMap((each) => [
        ...each.obstacles,
        each.mode,
        each.end,
        ...each.moves.map(({ action }) => action),
      ]);
    const [rarest] = wanted.intersection(new Set(met));
    if (wanted.delete(rarest)) found.push(seed);
  }
  return found;
}

const seeds = isReplay
  ? [firstSeed]
  : new Set([...(await findTellingSeeds()), ...scheduleSeeds(0, 300)]);

/** Resolves to the first difference between one way and the model, if there is one. */
async function findDifference(story: Story, way: Way, programs: Programs) {
  const page = writePage(story);
  const files = { 'a.md': page, 'runbook.config.mjs': writeConfig(story), 'bin/act': act };
  const folder = await scratchFolder({ ...files, fails: '' });
  chmodSync(join(folder, 'bin/act'), 0o755);
  const browse = openBrowser(folder, page);
  const expected: string[] = [];
  let told = '';
  for (const sitting of new Model(story, way).listSittings()) {
    const play = { run: playRun, guide: playGuide, mcp: playMcp }[sitting.way as string];
    const said: string = await (play ? play({ folder, programs }, sitting) : browse(sitting));
    told += `\n=== ${sitting.way} ${sitting.mode}, kept back by: ${sitting.obstacles}\n${said}`;
    expected.push(...sitting.effects);
    const effects = readIfThere(join(folder, 'effects'))?.trimEnd().split('\n') ?? [];
    if (effects.join() !== expected.join())
      return `${way} has executed [${effects}], and not [${expected}]\n${page}${told}`;
    const owesTeardown = play && story.hasTeardown && sitting.end === 'quit';
    if (owesTeardown && !said.includes('Teardown has not run'))
      return `${way} does not say that Teardown has not run\n${page}${told}`;
  }
  return undefined;
}

async function expectAgreement(seed: number, programs: Programs): Promise<void> {
  const story = await drawStory(seed);
  const found = await Promise.all(ways.map((way) => findDifference(story, way, programs)));
  const differences = found.filter((each) => each !== undefined);
  expect(differences.length, differences.map((text) => `SEED=${seed}: ${text}`).join('\n')).toBe(0);
}

test.each([...seeds])('all four ways do what the model allows, with the seed %i', (seed) =>
  expectAgreement(seed, inThisProcess),
);

test.each(scheduleSeeds(2, 10))('so do the real programs, with the seed %i', (seed) =>
  expectAgreement(seed, realPrograms),
);
