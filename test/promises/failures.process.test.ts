// A step passes only if nothing in it has failed. `SEED=7` draws another page, and other commands that fail.
import { describe, expect, test } from 'vitest';
import { createSeededRandom, randomInteger } from '../../cluster/io/random.ts';
import { reporters } from '../../runner/results/report/reporters.ts';
import { readIfThere, spawnCli } from '../runner/cli/run-cli.ts';
import { firstSeed } from '../support/seeds.ts';
import {
  drawCommands,
  evidence,
  listTroubles,
  openNotes,
  openProject,
  writePage,
  writeScenario,
} from './failures/pages.ts';
import { otherCommands, scenarioWays, ways } from './failures/ways.ts';

process.stdout.write(`The page is drawn with SEED=${firstSeed}\n`);

const random = createSeededRandom(firstSeed);
const { code, count } = drawCommands(firstSeed);
const troubles = listTroubles(code);
const upTo = (last) => Array.from({ length: last }, (_, index) => `${index + 1}`);
const withFailing = (entries) =>
  Object.entries(entries).map(([name, way]) => ({
    name,
    way,
    failing: 1 + randomInteger(random, count),
  }));

test('every command has a way here', async () => {
  const { stdout } = await spawnCli('/', ['--help']);
  const known = [...Object.keys({ ...ways, ...scenarioWays }), ...otherCommands];
  expect(new Set(stdout.match(/(?<=^ {2})[a-z][a-z-]*/gm))).toEqual(
    new Set(known.map((name) => name.split(' ')[0])),
  );
});

test('whichever command fails, the run fails and nothing after it runs', async () => {
  const notes = await Promise.all(['none', ...upTo(count)].map(openNotes));
  const pages = notes.map(({ folder }, failing) => [
    `docs/${failing}.md`,
    writePage(troubles['a command fails'], folder),
  ]);
  const folder = await openProject(Object.fromEntries(pages));
  const { runbooks } = JSON.parse((await spawnCli(folder, ['run', 'docs', '--json'])).stdout);
  const results = notes.map(({ readCalls }, failing) => ({
    outcome: runbooks.find(({ file }) => file === `docs/${failing}.md`).outcome,
    calls: readCalls(),
  }));
  expect(results).toEqual([
    { outcome: 'pass', calls: [...upTo(count), 'change'] },
    ...upTo(count).map((failing) => ({ outcome: 'fail', calls: upTo(Number(failing)) })),
  ]);
});

describe.each(Object.entries(troubles))('if %s', (trouble, firstStep) => {
  const open = async (failing) => {
    const notes = await openNotes(failing);
    const page = writePage(firstStep, notes.folder, '  alerts: [Jam]\n');
    return { folder: await openProject({ 'docs/page.md': page }), readCalls: notes.readCalls };
  };

  test.for(withFailing(ways))(
    '`runbook $name` is not green, shows why, and changes nothing',
    async ({ way, failing }) => {
      const { folder, readCalls } = await open(failing);
      expect(await way(folder)).toContain(evidence);
      expect(readCalls()).not.toContain('change');
      if (trouble === 'a command fails') expect(readCalls()).toEqual(upTo(failing));
    },
  );

  test('every reporter shows why', async () => {
    const { folder } = await open(1);
    const files = Object.keys(reporters).flatMap((name) => ['--reporter', `${name}:${name}.txt`]);
    await spawnCli(folder, ['run', 'docs', ...files]);
    for (const name of Object.keys(reporters))
      expect.soft(readIfThere(`${folder}/${name}.txt`), name).toContain(evidence);
  });
});

test.for(withFailing(scenarioWays))(
  'if a command of a Cause fails, `runbook $name` is not green and shows why',
  async ({ way, failing }) => {
    const notes = await openNotes(failing);
    const folder = await openProject({
      'docs/page.md': writePage('', notes.folder, '  alerts: [Jam]\n'),
      '_scenarios/jam.md': writeScenario(`NOTES=${notes.folder}\n${code}\ntrue`),
    });
    expect(await way(folder)).toContain(evidence);
    expect(notes.readCalls()).toEqual(upTo(failing));
  },
);
