// The model of consent for decisions, loops and linked pages: a run makes exactly the changes that its page, the policy
// and the answers call for, each with its own element, and a remedy whole or not at all.
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isReplay, scheduleSeeds } from '../../support/seeds.ts';
import { fence, livePage } from '../cli/live-page.ts';
import { cliEnvironment, main, node, page } from '../cli/run-cli.ts';
import { decisionOf, type World, worlds } from './model.ts';
import { inFolder } from './person.ts';

const remedy = fc.record({
  kinds: fc.array(
    fc.constantFrom('mutating' as const, 'mutating' as const, 'destructive' as const),
    { minLength: 1, maxLength: 3 },
  ),
  action: fc.constantFrom('', '', '', 'Continue with ', 'Stop: '),
  isLinked: fc.boolean(),
  /** Where a loop is: around the diagnosis, inside the remedy, or both. */
  loops: fc.subarray(['outer', 'inner']),
  sick: fc.subarray(['own', 'a', 'b'], { minLength: 1 }),
});
type Remedy = typeof remedy extends fc.Arbitrary<infer One> ? One : never;
const listOuter = ({ loops }: Remedy) => (loops.includes('outer') ? ['a', 'b'] : ['own']);

function writePages(remedies: readonly Remedy[]): Record<string, string> {
  const facts =
    '  parameters:\n    NODE: { description: A., example: a, default: own }\n    NODES: { description: B., example: a, default: a b }\n    PEERS: { description: C., example: a, default: x y }\n';
  const texts = { main: '', own: '', linked: '' };
  for (const [index, { kinds, action, isLinked, loops, sick }] of remedies.entries()) {
    const away = isLinked || action.startsWith('Continue');
    const diagnose = fence(
      'bash risk=read-only',
      `case $NODE in ${sick.join('|')}) [ -e "seen-${index}-$NODE" ] || echo bad;; esac`,
    );
    texts.main += `## Look ${index}\n\n${loops.includes('outer') ? '<!-- each=NODE -->\n\n' : ''}${diagnose}| If it reports | Then |\n| - | - |\n| \`bad\` | ${action}[Fix](${away ? 'b.md' : ''}#fix-${index}) |\n| nothing | Continue |\n\n`;
    const steps = kinds.map((kind, at) =>
      fence(`bash name=s${index}${at} risk=${kind}`, `echo "s${index}${at} $NODE" >>effects`),
    );
    texts[away ? 'linked' : 'own'] +=
      `## Fix ${index}\n\n### Change\n\n${loops.includes('inner') ? '<!-- each="NODE in PEERS" -->\n\n' : ''}${steps.join('')}### End\n\n${fence('bash risk=read-only', `: >"seen-${index}-$NODE"`)}`;
  }
  return {
    'a.md': page(texts.main + texts.own, facts),
    'b.md': page(texts.linked || fence('bash', 'true'), facts),
  };
}

function predictEffects(world: World, remedies: readonly Remedy[]): readonly string[] {
  const effects: string[] = [];
  for (const [index, each] of remedies.entries()) {
    const asked = each.kinds.map((kind) =>
      decisionOf(world, { kind, id: '', place: 'main', answer: 'yes' }),
    );
    for (const hit of listOuter(each).filter((name) => each.sick.includes(name))) {
      if (asked.includes('refuse') || (asked.includes('confirm') && !world.confirms))
        return effects;
      effects.push(
        ...(each.loops.includes('inner') ? ['x', 'y'] : [hit]).flatMap((name) =>
          each.kinds.map((_, at) => `s${index}${at} ${name}`),
        ),
      );
      if (each.action !== '') return effects;
    }
  }
  return effects;
}

type Drive = (folder: string, world: World) => Promise<string>;
const listWords = ({ allow }: World) => [
  'a.md',
  '--target=live',
  ...allow.map((name) => `--allow=${name}`),
];

const run: Drive = (folder, world) =>
  inFolder(folder, ['run', ...listWords(world), ...world.options], () =>
    world.confirms ? 'live' : 'no',
  );

/** The person tries every word that could run a step, and quits where the model says, or where none does. */
const guide: Drive = async (folder, world) => {
  let [screen, prompts] = ['', 0];
  const reply = (prompt: string, shown: string) => {
    if (prompt.startsWith('Type')) return world.confirms ? 'live' : undefined;
    const card = shown.slice(shown.lastIndexOf('\nStep '));
    return world.quitsAt.includes(++prompts)
      ? undefined
      : ['y', /s\d\d/.exec(card)?.[0], ''][card.split('Unexpected').length - 1];
  };
  for (let again = 0; again <= world.quitsAt.length + 1; again++)
    screen += await inFolder(
      folder,
      ['guide', ...listWords(world), '--yes-read-only', ...(again ? ['--resume'] : [])],
      reply,
    );
  return screen;
};

const mcp: Drive = async (folder) => {
  const client = new Client({ name: 'assistant', version: '1' });
  await client.connect(
    new StdioClientTransport({
      command: node,
      args: [main, 'mcp', 'a.md', '--target=live'],
      cwd: folder,
      env: cliEnvironment,
    }),
  );
  const call = async (name: string, given: object) =>
    (await client.callTool({ name, arguments: { ...given } })).structuredContent as Record<
      string,
      string
    >;
  try {
    const said = [await call('start_runbook', { page: 'a.md' })];
    for (let step = said[0]?.['next']; step && said.length < 200;) {
      const answer = await call('run_step', { run: said[0]?.['run'], step });
      said.push(answer);
      if (answer['command'])
        await inFolder(folder, answer['command'].split(' ').slice(1), () => 'live');
      else step = answer['next'];
    }
    return JSON.stringify(said);
  } finally {
    await client.close();
  }
};

for (const [name, usual, drive, fixed] of [
  ['run', 20, run, {}],
  ['guide --resume', 20, guide, {}],
  ['mcp', 6, mcp, { allow: [], confirms: true }],
] as const) {
  test(`\`${name}\` makes exactly the changes that the model predicts`, {
    timeout: 600_000,
    tags: name === 'run' ? [] : ['full'],
  }, async () => {
    let changes = 0;
    for (const seed of scheduleSeeds(usual, usual * 3)) {
      const [[drawn, remedies]] = (await fc.sample(
        fc.tuple(worlds, fc.array(remedy, { minLength: 1, maxLength: 3 })),
        { seed, numRuns: 1 },
      )) as [[World, Remedy[]]];
      const world = { ...drawn, ...fixed, steps: [] };
      const config = {
        template: [],
        local: true,
        rules: { 'check/unverified-change': 'off' },
        targets: { live: { policy: world.policy } },
      };
      const { folder, effects } = await livePage('', '', {
        ...writePages(remedies),
        'runbook.config.mjs': `export const config = ${JSON.stringify(config)};`,
      });
      const screen = await drive(folder, world);
      expect(effects(), `SEED=${seed} ${JSON.stringify([world, remedies])}\n${screen}`).toEqual(
        predictEffects(world, remedies),
      );
      changes += effects().length;
    }
    if (!isReplay) expect(changes).toBeGreaterThan(0);
  });
}
