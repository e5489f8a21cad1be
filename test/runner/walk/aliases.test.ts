import { expect, test } from 'vitest';
import { parseRunbook } from '../../../runner/index.ts';
import { settleParameters } from '../../../runner/plan/parameters.ts';
import type { JournalEntry } from '../../../runner/present/journal-entry.ts';
import { renameParameters } from '../../../runner/present/renamed-parameters.ts';
import { readProgress } from '../../../runner/present/resume.ts';
import { refuseShellSyntax } from '../../../runner/project/runs/plain-values.ts';
import { refuseLabelsAsCode } from '../../../runner/project/runs/refuse-labels.ts';
import { RunValues } from '../../../runner/run/values.ts';
import { change, look, page, planPages, table, walkPages } from './walk-pages.ts';

const aliased = { NODE: 'aliases: [OLD]' };
const remedy = `<a id="before"></a>\n\n### Fix\n\n${change('fix $NODE')}`;
const fix = page(remedy, aliased);
const ask = (row: string, link = 'q.md#fix', name = 'ask') =>
  look(name) + table(`\`${row}\` | [Fix](${link})`, 'nothing | Continue');
const prints = { ask: ['bad b', ''], inner: ['bad', ''] };

test('a value may be given under an alias, but not two different ones', () => {
  const { runbook, parameters } = planPages([fix], { given: { OLD: 'a' } });
  expect(parameters).toEqual({ NODE: 'a' });
  const settle = (NODE: string) =>
    settleParameters(runbook, undefined, { given: { OLD: 'a', NODE } }).problems;
  expect(settle('a')).toEqual([]);
  expect(settle('b')[0]?.message).toContain('different values');
});

test('an alias cannot be another parameter', () => {
  const text = page(remedy, { ...aliased, OLD: '' });
  expect(parseRunbook({ path: 'p.md', text }).diagnostics[0]?.message).toContain(
    'no parameter or other alias',
  );
});

test.each([
  ['a parameter', fix, 'fix'],
  ['a former anchor', fix, 'before'],
  [
    'a capture',
    page(remedy).replace('risk: low', 'captureAliases: { NODE: [OLD] }, risk: low'),
    'fix',
  ],
  [
    'a nested remedy',
    page(`### Outer\n\n${ask('bad', '#fix', 'inner')}${remedy}`, aliased),
    'outer',
  ],
])('a row hands an alias to %s, and its page keeps its own value', (_, linked, anchor) => {
  const caller = page(ask('bad <OLD word>', `q.md#${anchor}`) + change('wipe $NODE'), {
    NODE: 'default: a',
  });
  expect(walkPages([caller, linked], { prints }).ran).toMatch(/fix b, .*wipe a$/);
});

test('a link is refused if two values can be meant', () => {
  const caller = page(ask('bad'), { NODE: 'default: a', OLD: 'default: b' });
  expect(walkPages([caller, fix], { prints })).toMatchObject({
    ran: 'ask',
    halts: [expect.stringContaining('different values')],
  });
});

test('a remedy that is linked by its former anchor stays off the main path', () => {
  expect(walkPages([ask('bad <NODE word>', '#before') + remedy], { prints }).ran).toBe(
    'ask, fix b, ask',
  );
});

test('a fixture may capture an alias', () => {
  const values = new RunValues(planPages([fix]), {});
  values.take({ kind: 'fixture-setup', file: 'f.md', steps: [] }, { OLD: 'a' });
  expect(values.of({ kind: 'steps', file: 'p.md', steps: [] })).toMatchObject({ NODE: 'a' });
});

test('an assistant’s value is checked under an alias too', () => {
  const given = { OLD: 'a; true' };
  const plan = planPages([ask('bad', 'q.md'), page(change('eval "echo $NODE"'), aliased)], {
    given,
  });
  expect(() => refuseShellSyntax(plan)).toThrow('expected plain text');
  expect(() => refuseLabelsAsCode(plan, { given }, ['OLD'])).toThrow('NODE');
});

test('an old journal resumes with its parameter, not with a loop’s variable of the new name', () => {
  const set = (name: string, value: string, source = 'parameter') => ({
    kind: 'variable',
    name,
    value,
    source,
  });
  const read = (...more: object[]) => {
    const entries = [{ kind: 'started' }, set('OLD', 'a'), ...more] as JournalEntry[];
    return renameParameters(
      readProgress(entries),
      entries,
      planPages([fix]).runbook.runbook?.parameters ?? [],
    ).variables;
  };
  expect(read(set('NODE', 'z', 'capture'))).toEqual({ NODE: 'a' });
  expect(read(set('NODE', 'z'))).toEqual({ NODE: 'a' });
  expect(read({ kind: 'resumed' }, set('NODE', 'b'))).toEqual({ NODE: 'b' });
});
