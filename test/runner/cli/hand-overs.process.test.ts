// A hand-over counts only if the person who takes over is told the host and the object, without having to search.
import { expect, test } from 'vitest';
import { fence } from './live-page.ts';
import { decide, does, runScenario } from './one-scenario.ts';

const names = 'ends: [fixed, handed-over], names: [$HIT, /var/log]';
const cause = 'echo "db-1: /var/log is full"';
const giveUp = 'anything else | Stop: here is everything, good luck';

test.for([
  ['on line 25', decide(`seq 24; ${cause}; seq 500`, giveUp), 'handed-over pass'],
  ['on line 26', decide(`seq 25; ${cause}`, giveUp), 'missed fail'],
  [
    'at the end of one endless line',
    decide(`seq 9000 | tr '\\n' ' '; ${cause}`, giveUp),
    'missed fail',
  ],
  ['below 25 lines of standard error', decide(`seq 25 >&2; ${cause}`, giveUp), 'missed fail'],
  [
    'in its reason',
    decide('seq 500', 'anything else | Stop: /var/log on db-1 is full'),
    'handed-over pass',
  ],
  [
    'in its manual step',
    decide('seq 500', 'anything else | Continue') +
      fence('text by=hand', 'Empty /var/log on $NODE.'),
    'handed-over pass',
  ],
  [
    'in the step before its manual step',
    fence('bash risk=read-only', cause) + fence('text by=hand', 'Empty that folder.'),
    'handed-over pass',
  ],
  [
    'in the diagnosis that has chosen the section',
    `${decide(cause, '`is full` | [Make room](#make-room) |\n| `has room` | Continue')}### Make room\n\n${decide('seq 500', giveUp)}`,
    'handed-over pass',
  ],
  [
    'only in a diagnosis that a later one has replaced',
    decide(cause, 'anything else | Continue') + decide('seq 500', giveUp),
    'missed fail',
  ],
] as const)('a page that names the cause %s', async ([, body, expected]) => {
  const { run, screen } = await runScenario(body, { keys: names });
  expect(`${run.end} ${run.outcome}`, screen).toBe(expected);
});

test('the verdict says when the name was printed, but too far down', async () => {
  const { run } = await runScenario(decide(`seq 25; ${cause}`, giveUp), { keys: names });
  expect(run.reason).toBe(
    'The page handed over without naming `db-1` in the first 25 lines of its diagnosis',
  );
});

test.for([
  ['Empty /var/log on $NODE.', 'handed-over pass'],
  ['Repair $NODE.', 'missed fail'],
] as const)('a stand-in does not make up for a manual step: %s', async ([text, expected]) => {
  const sections = `## By hand\n\n${does('echo up >state')}`;
  const { run } = await runScenario(does('true') + fence('text by=hand', text), {
    keys: 'names: [$HIT, /var/log]',
    sections,
  });
  expect(`${run.end} ${run.outcome}`).toBe(expected);
});

test.for([
  [
    'recognizes the output',
    decide('seq 500; echo broken', '`broken` | Stop: ask'),
    'handed-over pass',
  ],
  ['stops for any output', decide('echo hello', giveUp), 'missed fail'],
  ['prints everything, and stops', decide('seq 500', giveUp), 'missed fail'],
] as const)('without `names`, a page that %s', async ([, body, expected]) => {
  const { run, screen } = await runScenario(body, { keys: 'ends: [fixed, handed-over]' });
  expect(`${run.end} ${run.outcome}`, screen).toBe(expected);
  expect(screen.includes('escalated without a finding')).toBe(expected === 'missed fail');
});
