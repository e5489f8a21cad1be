// Which value a linked page gets if its caller has several.
import { expect, test } from 'vitest';
import { Program } from '../../../../runner/plan/walk/program.ts';
import { createWalkState } from '../../../../runner/plan/walk/state.ts';
import { change, look, page, table, walkPages, walkProgram } from './walk-pages.ts';

const ask = (name: string, link: string, row = 'bad') =>
  look(name) + table(`\`${row}\` | [Fix](${link})`, 'nothing | Continue');
const prints = { ask: ['bad b', ''], inner: ['bad', ''] };
const fix = page(change('fix $NODE'), { NODE: '' });

test('a secret is required, unless it stays in the reader’s shell', () => {
  const linked = page(change('fix $NODE'), { KEY: 'type: secret', NODE: 'default: a' }).replace(
    'example: a',
    'example: abcd',
  );
  const { program, halts } = walkPages([ask('ask', 'q.md'), linked], { prints });
  expect(halts).toEqual([expect.stringContaining('needs a value for `KEY`')]);
  const omitting = new Program({ ...program.source, omitsSecrets: true });
  expect(walkProgram(omitting, createWalkState('ask'), { prints }).ran).toBe('ask, fix a, ask');
});

test('a given value overrules the alert further down, and a default does not', () => {
  const pages = [
    page(ask('ask', 'q.md') + look('end $NODE'), { NODE: 'default: a' }),
    page(ask('inner', 'r.md'), { NODE: '' }),
    page(change('fix $NODE'), { NODE: 'label: node' }),
  ];
  const run = (given = {}) => walkPages(pages, { prints, given, labels: { node: 'hit' } });
  expect(run({ NODE: 'a' }).ran).toBe('ask, inner, fix a, inner, ask, end a');
  expect(run().halts).toEqual([expect.stringContaining('`NODE` has its default, `a`')]);
});

test('a page’s own value comes before the result of an earlier call', () => {
  const top = page(ask('ask', 'q.md') + ask('inner', 'r.md'), { NODE: 'default: own' });
  expect(walkPages([top, look('find && NODE=left'), fix], { prints }).ran).toContain('fix own');
});

const remedy = `<a id="before"></a>\n\n### Fix\n\n${change('fix $NODE')}`;

test('a row may link to a remedy by an anchor above its heading', () => {
  const own = ask('ask', '#before', 'bad <NODE word>') + remedy;
  expect(walkPages([own], { prints }).ran).toBe('ask, fix b, ask');
  const pages = [ask('ask', 'q.md#before', 'bad <NODE word>'), page(remedy, { NODE: '' })];
  expect(walkPages(pages, { prints }).ran).toBe('ask, fix b, ask');
});
