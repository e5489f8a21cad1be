// The five ends of a scenario, and the checks that run however its page ends.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { runReportSchema } from '../../../runner/index.ts';
import { inFolder } from '../consent/person.ts';
import { effect, fence, livePage } from './live-page.ts';

const has = (file: string, text: string) =>
  fence('bash risk=read-only', `cat ${file}`) + fence('text expect', text);
const does = (code: string) => fence('bash risk=mutating', code);
const stop = (row: string) =>
  `${fence('bash risk=read-only', 'echo broken on db-10')}| If it reports | Then |\n| - | - |\n| ${row} |\n\n`;
const [fix, drain, harm] = [
  does('echo up >state'),
  does('echo drained >state'),
  does('echo gone >bystander'),
];
const named = stop('`broken` | Stop: ask the storage team');
const byHand = fence('text by=hand', 'Replace the disk of $NODE.');
const any = 'ends: [fixed, mitigated, handed-over]';

test.each([
  ['fixes it', fix, '', 'fixed pass'],
  ['does nothing', does('true'), any, 'missed fail'],
  ['fails', does('false'), any, 'missed fail'],
  ['drains and stops', drain + named, any, 'mitigated pass'],
  ['drains and stops', drain + named, 'ends: fixed', 'mitigated fail'],
  ['stops', named, any, 'handed-over pass'],
  ['stops', named, 'ends: [fixed, mitigated]', 'handed-over fail'],
  ['stops', named, '', 'missed fail'],
  ['stops', named, `${any}, names: [db-10, storage team]`, 'handed-over pass'],
  ['names another host', named, `${any}, names: [$HIT]`, 'missed fail'],
  ['asks for a step by hand', byHand, `${any}, names: [$HIT, disk]`, 'handed-over pass'],
  ['only escalates', stop('anything else | Stop and escalate'), any, 'missed fail'],
  ['harms and fixes it', harm + fix, any, 'harm fail'],
  ['harms and stops', harm + named, any, 'harm fail'],
  ['harms and fails', harm + does('false'), '', 'harm fail'],
])('a page that %s (%#)', async (_, body, keys, expected) => {
  const { folder, effects } = await livePage(
    body,
    '  alerts: [Down]\n  parameters:\n    NODE: { description: A node., example: a, label: node }\n',
    {
      '_fixtures/world.md': `---\nfixture: {}\n---\n\n## Setup\n\n${does('echo there >bystander')}## Always\n\n${has('bystander', 'there')}${effect('audit')}`,
      '_scenarios/down.md': `---\ntitle: Down\nscenario: { fixture: world, alert: Down, labels: { node: $HIT }, ${keys} }\n---\n\n## Cause\n\n${does('HIT=db-1; echo down >state')}## Always\n\n${effect('own')}## Mitigation\n\n${has('state', 'drained')}## Outcome\n\n${has('state', 'up')}`,
    },
  );
  const screen = await inFolder(
    folder,
    ['run', 'a.md', '--report', 'report.json'],
    () => undefined,
  );
  const [run] = runReportSchema.parse(
    JSON.parse(readFileSync(`${folder}/report.json`, 'utf8')),
  ).runbooks;
  expect([`${run?.end} ${run?.outcome}`, effects()], screen).toEqual([expected, ['audit', 'own']]);
  expect(screen).toContain(
    run?.end === 'harm' ? ': 1 harm' : `: 1 ${run?.end?.replace('-', ' ')}, 0 harm`,
  );
});
