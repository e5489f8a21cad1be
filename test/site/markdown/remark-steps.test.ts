// The fences of a page become groups: which blocks go into one, and what its copy button copies.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Code, Root } from 'mdast';
import remarkGfm from 'remark-gfm';
import remarkParse from 'remark-parse';
import { unified } from 'unified';
import { VFile } from 'vfile';
import { expect, test } from 'vitest';
import { fromFenceMeta } from '../../../starlight/markdown/fence-meta.ts';
import { remarkSteps } from '../../../starlight/markdown/remark-steps.ts';
import { change, page, table, undo } from '../../runner/plan/walk/walk-pages.ts';
import { scratchFolder } from '../../support/scratch.ts';

const path = join(import.meta.dirname, '../support/sample/operations/node-care/every-kind.md.txt');

interface Group {
  readonly type: string;
  readonly children: readonly (Code | { readonly type: 'html' })[];
  readonly data: { readonly hProperties: { readonly id: string; readonly 'aria-label': string } };
}

/** As Astro does: the plugin gets the body without front matter. */
function groups(options: Parameters<typeof remarkSteps>[0] = {}): readonly Group[] {
  const body = readFileSync(path, 'utf8')
    .replace(/^---\n[\s\S]*?\n---\n/, '')
    .trim();
  const tree = unified().use(remarkParse).parse(body);
  remarkSteps(options)(tree as Root, new VFile({ path, value: body }));
  return tree.children.filter(
    (child) => (child.type as string) === 'runbookStep',
  ) as unknown as Group[];
}

const fences = ({ children }: Group) =>
  children.flatMap((child) => {
    const meta = child.type === 'code' ? (child.meta ?? '') : '';
    const fence = fromFenceMeta((word) => new RegExp(`${word}="([^"]*)"`).exec(meta)?.[1]);
    return fence === undefined ? [] : [fence];
  });

test('a step is one group with all blocks that say what must come out, each with its caption', () => {
  const [look] = groups();
  expect(
    look &&
      fences(look).map((fence) => (fence.kind === 'expectation' ? fence.caption : fence.kind)),
  ).toEqual([
    'command',
    'Expected output (JSON; objects may contain more)',
    'jq: each must be true',
    'Must not appear',
    'Standard error',
    'Regular expression that the standard error matches',
  ]);
});

test('a transcript is one group for all its commands, and what is copied are the commands alone', () => {
  const talk = groups()[1];
  expect(talk?.data.hProperties).toMatchObject({
    id: 'step-talk-1',
    'aria-label': 'Steps talk-1, talk-2, talk-3',
  });
  expect(talk && fences(talk)).toEqual([
    {
      kind: 'transcript',
      stepId: 'talk-1',
      code: `printf '%s\\n' "one" \\\n  two\ncat no-such-file\ntrue`,
    },
  ]);
  expect(JSON.stringify(talk)).toContain('Set <code>NEXT</code> from this output');
});

test('every step of the page has its group', () => {
  expect(groups().map(({ data }) => data.hProperties.id)).toEqual([
    'step-look',
    'step-talk-1',
    'step-serve',
    'step-steady',
    'step-sum',
    'step-quiet',
    'step-refused',
  ]);
});

test('an undo is folded below its change with its values, and a decision is marked also below text', async () => {
  const text = page(
    `${change('raise $NODE', 'each=NODE')}${undo('lower $NODE')}Then decide:\n${table('nothing | Undo')}`,
  );
  const file = join(await scratchFolder({ 'a.md': text }), 'a.md');
  const body = text.slice(text.indexOf('## Steps')).trim();
  const tree = unified().use(remarkParse).use(remarkGfm).parse(body);
  remarkSteps()(tree, new VFile({ path: file, value: body }));
  const folded = { id: 'step-undo-raise', dataNeeds: expect.stringContaining('"name":"NODE"') };
  const loop = tree.children[1] as unknown as Root;
  expect(loop.children.slice(2, -1)).toMatchObject([
    {
      children: [
        { value: expect.stringMatching(/^<details><summary.*>Undo this change</) },
        { data: { hProperties: folded } },
        { value: '</details>' },
      ],
    },
    { type: 'paragraph' },
    { data: { hProperties: { dataDecides: 'raise' } } },
  ]);
});

test('a sentence above a sample stays between the command and its output', async () => {
  const body =
    '```shell\nuptime\n```\n\nYou should see:\n\n```text expect\nup\n```\n\nThat is all.';
  const folder = await scratchFolder({ 'page.md': `---\nrunbook: true\n---\n${body}` });
  const tree = unified().use(remarkParse).parse(body);
  remarkSteps()(tree as Root, new VFile({ path: join(folder, 'page.md'), value: body }));
  expect(tree.children.map(({ type }) => type)).toEqual(['runbookStep', 'paragraph']);
  const { children } = tree.children[0] as unknown as Group;
  const kinds = children.map(({ type }) => type).filter((type) => type !== 'html');
  expect(kinds).toEqual(['code', 'paragraph', 'code']);
});

test('with an address, each step has a link that reports a problem, and that sends no referrer', () => {
  const reportProblem = 'https://git.example/new?title={page}&body={step}';
  const links = groups({ reportProblem }).map(({ children, data }) => {
    const step = data.hProperties.id.replace('step-', '');
    const link = `every-kind.md.txt&amp;body=${step}" target="_blank" rel="noreferrer"`;
    return children.some((child) => 'value' in child && child.value.includes(link));
  });
  expect(new Set(links)).toEqual(new Set([true]));
  expect(JSON.stringify(groups())).not.toContain('step-problem');
});
