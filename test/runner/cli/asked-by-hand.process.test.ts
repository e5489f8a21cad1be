// The stand-in of a scenario acts only if the page has asked for the right thing.
import { expect, test } from 'vitest';
import { fence } from './live-page.ts';
import { createProject, type Parts, step } from './scenario-project.ts';

async function ask(host: string, asked: string, parts: Parts = {}) {
  const { runbook } = await createProject({
    page: step(`NODE=${host}`) + fence('text by=hand', 'Switch\non $NODE. Open port 22.'),
    keys: `alert: Down, asked: ${asked}`,
    more: `## By hand\n\n${step('echo up >state; echo acted >>effects')}`,
    ...parts,
  });
  const { exitCode, effects, stdout, stderr } = await runbook('run . --json');
  return { exitCode, hasActed: effects.includes('acted'), said: stdout + stderr };
}

test.for<[string, string, number]>([
  ['db-1', '[switch on, $HIT, 22]', 0],
  ['db-1', 'Switch on $HIT', 0],
  ['db-1', '[Switch off, $HIT]', 1],
  ['db-10', '$HIT', 1],
  ['old-db-1', '$HIT', 1],
  ['db-1.test', '$HIT', 1],
  ['db-1', 'db.1', 1],
  ['db-1', '$EMPTY', 3],
  ['db-1', '[]', 2],
])(
  'to switch on %s where the scenario expects %s is exit code %i',
  async ([host, asked, exitCode]) => {
    expect(await ask(host, asked)).toMatchObject({ exitCode, hasActed: exitCode === 0 });
  },
);

test('a wrong request is shown beside what was expected, without secrets', async () => {
  expect((await ask('db-2', '$HIT')).said.replaceAll('\\', '')).toContain(
    'with "db-1", but the page asked: "Switch on db-2. Open port 22."',
  );
  const files = {
    'runbook.config.mjs':
      "export const config = { template: [], local: true, rules: { 'check/unverified-change': 'off' }, secrets: ['NODE'] };",
  };
  const { said } = await ask('hunter$((2000 + 2))', '$HIT', { files });
  expect(said).toContain('the page asked');
  expect(said).not.toContain('hunter2002');
});

test('`asked` with an unknown variable, or without a stand-in, is refused', async () => {
  expect((await ask('db-1', '$MISSPELT')).said).toContain('Unexpected `$MISSPELT`');
  expect((await ask('db-1', '$HIT', { more: '' })).said).toContain('without a stand-in');
});
