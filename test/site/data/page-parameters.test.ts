// Where the field of a parameter stands, and what it says.
import { expect, test } from 'vitest';
import { parseRunbook } from '../../../runner/index.ts';
import { placeFields } from '../../../starlight/data/page-parameters.ts';
import { english } from '../../../starlight/labels/translate.ts';
import { drawFields } from '../../../starlight/output/fields.ts';
import { block } from '../../support/judge-page.ts';

const parameter = { name: 'A', description: 'D.', example: '', type: 'string' } as const;

test.each([
  [{ type: 'string' }, ''],
  [{ type: 'word', pattern: 'node-\\d+' }, 'One word.'],
  [{ type: 'integer', choices: ['1', '2'] }, 'One of <code>1</code>, <code>2</code>.'],
  [{ type: 'secret' }, 'A secret, which is never shown.'],
] as const)('%j is described as “%s”', (form, words) => {
  expect(drawFields([{ ...parameter, ...form }], english)).toContain(
    `"value-about">${words}</span>`,
  );
});

test('the first sentence of a description is the label, and stays text', () => {
  const description = 'The <b>release</b>, such as 0.2. It must be newer.';
  const html = drawFields([{ ...parameter, description }], english);
  expect(html).toContain('>The &lt;b&gt;release&lt;/b&gt;, such as 0.2 <var>A</var>');
  expect(html).toContain('"value-about">It must be newer.<');
});

/** Returns the places of the field of `A`. */
function place(declared: string, body: string): readonly string[] {
  const tab = 'OS: { description: D, choices: [old, new], default: old }';
  const text = `---\ntitle: T\nrunbook: { parameters: { A: { description: D, ${declared} }, ${tab} } }\n---\n\n${body}`;
  const { bySteps, atTop, folded } = placeFields(
    parseRunbook({ path: 'a.md', text }).runbook,
    text,
  );
  const places = [...bySteps, ['top', atTop], ['folded', folded]] as const;
  return places.flatMap(([where, fields]) =>
    fields.some(({ name }) => name === 'A') ? where : [],
  );
}

const use = (id: string): string => block(`bash name=${id}`, 'echo "$A"');
const steps = block('bash name=first', 'true') + use('second') + use('third');

test.each([
  ['has no default', 'example: e', '', 'second'],
  ['is named in the text', 'default: e', 'Set `A` first.\n\n', 'second'],
  ['has another example than its default', 'default: none, example: e', '', 'second'],
  ['usually keeps its default', 'default: e', '', 'folded'],
])('the field of a value that %s has its place', (_, declared, opening, where) => {
  expect(place(declared, opening + steps)).toEqual([where]);
});

test('each tab that needs a value has its field', () => {
  const tab = (name: string): string => `## ${name}\n\n<!-- tab: OS=${name} -->\n\n${use(name)}\n`;
  expect(place('default: e', tab('old') + tab('new'))).toEqual(['old', 'new']);
});
