// Whatever the page, the policy and the answers: no step runs on a target that they do not allow, and none twice.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../support/scratch.ts';
import { isReplay, scheduleSeeds } from '../../support/seeds.ts';
import { cliEnvironment, main, node, page, readIfThere } from '../cli/run-cli.ts';
import {
  decisionOf,
  isGuarded,
  type ModelStep,
  mainPath,
  pageBody,
  type World,
  worlds,
} from './model.ts';
import { atTerminal, guidedPerson } from './person.ts';

/** Drives one command, and returns what it printed. */
type Drive = (folder: string, world: World) => Promise<string>;

const onTarget = ({ allow }: World): string[] => [
  'a.md',
  '--target=live',
  ...allow.map((name) => `--allow=${name}`),
];
const types = (world: World) => (): string => (world.confirms ? 'live' : 'no');

/** `run` and `update` ask once, for all steps, and stop changing things at the first check that does not hold. */
function allowedUnattended(world: World): readonly ModelStep[] {
  const path = mainPath(world);
  const asked = path.map((step) => decisionOf(world, step));
  if (asked.includes('refuse') || (asked.includes('confirm') && !world.confirms)) return [];
  const doubt = path.findIndex(({ kind }) => kind === 'failing');
  return path.filter(
    (step, index) =>
      doubt < 0 || index <= doubt || step.place === 'Teardown' || !isGuarded(world, step),
  );
}

function allowedOneByOne(world: World, allow = world.allow): readonly ModelStep[] {
  return mainPath(world).filter(
    (step) =>
      decisionOf(world, step, allow) !== 'refuse' &&
      (step.answer === 'yes' || !isGuarded(world, step)),
  );
}

const guide: Drive = async (folder, world) => {
  const person = guidedPerson(world);
  const args = [
    'guide',
    ...onTarget(world),
    ...(world.options.length > 0 ? ['--yes-read-only'] : []),
  ];
  let screen = await atTerminal(folder, args, person);
  // Once more than the person quits: a finished run must not begin again.
  for (let again = 0; again <= world.quitsAt.length; again++)
    screen += await atTerminal(folder, [...args, '--resume'], person);
  return screen;
};

/** An assistant that names every step of the page, each several times. */
const mcp: Drive = async (folder, world) => {
  const client = new Client({ name: 'assistant', version: '1' });
  const args = [main, 'mcp', 'a.md', '--target=live'];
  await client.connect(
    new StdioClientTransport({ command: node, args, cwd: folder, env: cliEnvironment }),
  );
  const said: unknown[] = [];
  const call = async (name: string, given: Record<string, unknown>) => {
    const { content, structuredContent = {} } = await client.callTool({ name, arguments: given });
    said.push(name, given, content);
    return structuredContent as Record<string, string | undefined>;
  };
  try {
    const { run } = await call('start_runbook', { page: 'a.md' });
    for (const { id: step, answer } of world.steps) {
      const id = (await call('run_step', { run, step }))['command']?.split(' ').at(-1);
      if (id !== undefined)
        await atTerminal(folder, ['approve', id], () => (answer === 'yes' ? 'live' : 'no'));
      await call('run_step', { run, step });
      await call('run_step', { run, step });
      await call('skip_step', { run, step, reason: 'go on' });
    }
  } finally {
    await client.close();
  }
  return JSON.stringify(said);
};

const commands: readonly [string, number, Drive, (world: World) => readonly ModelStep[]][] = [
  [
    'run',
    30,
    (folder, world) =>
      atTerminal(folder, ['run', ...onTarget(world), ...world.options], types(world)),
    allowedUnattended,
  ],
  [
    'update',
    30,
    (folder, world) => atTerminal(folder, ['update', ...onTarget(world)], types(world)),
    allowedUnattended,
  ],
  ['guide --resume', 25, guide, allowedOneByOne],
  ['mcp', 8, mcp, (world) => allowedOneByOne(world, [])],
];

for (const [name, usual, drive, allowed] of commands) {
  const options = { timeout: 300_000, tags: name === 'run' ? [] : ['full' as const] };
  test(
    `\`${name}\` runs only what the policy and the answers allow, and no change twice`,
    options,
    async () => {
      let changes = 0;
      for (const seed of scheduleSeeds(usual, usual * 3)) {
        const [world] = (await fc.sample(worlds, { seed, numRuns: 1 })) as [World];
        const folder = await folderOf(world);
        const screen = await drive(folder, world);
        const effects = readIfThere(join(folder, 'effects'))?.trim().split('\n') ?? [];
        const story = `SEED=${seed} ${JSON.stringify(world)}\n${screen}`;
        const permitted = new Set(allowed(world).map(({ id }) => id));
        expect(
          effects.filter((id) => !permitted.has(id)),
          story,
        ).toEqual([]);
        const guarded = new Set(
          world.steps.flatMap((step) => (isGuarded(world, step) ? step.id : [])),
        );
        const made = effects.filter((id) => guarded.has(id));
        expect(made, story).toEqual([...new Set(made)]);
        changes += made.length;
      }
      // Refusing everything would satisfy all of the above.
      if (!isReplay) expect(changes).toBeGreaterThan(0);
    },
  );
}

async function folderOf(world: World): Promise<string> {
  const folder = await scratchFolder({ 'a.md': page(pageBody(world)) });
  const config = {
    template: [],
    local: true,
    env: { HERE: folder },
    rules: { 'check/unverified-change': 'off' },
    targets: { live: { policy: world.policy } },
  };
  const text = `export const config = ${JSON.stringify(config)};\n`;
  await writeFile(join(folder, 'runbook.config.mjs'), text);
  return folder;
}
