// Pages of MkDocs, Hugo and Docusaurus become pages that Starlight can build, and whose blocks the runner sees.
import { expect, test } from 'vitest';
import { Collection, renameFiles } from '../../../../runner/authoring/import/collection.ts';
import { convertInCollection } from '../../../../runner/authoring/import/convert.ts';

const files = ['ops/a.md', 'ops/Disk.mdx', 'ops/img/b.png', 'tuning/_index.md', 'QueueFull.md'];

function importPage(source: string, name = 'ops/a.md') {
  const renamed = renameFiles([...new Set([...files, name])], () => false);
  const place = { collection: new Collection('/site/content/docs/v2', renamed), name };
  const { text = source, ...page } = convertInCollection(name, Buffer.from(source), { place });
  return { ...page, text };
}

test.for([
  [
    '!!! warning "Slow"\n    ```sh\n    report\n    ```\n',
    ':::caution[Slow]\n\n```bash risk=unknown\nreport\n```\n\n:::\n',
  ],
  ['!!! note\n    ??? tip\n        Text\n', '::::note\n\n:::tip\n\nText\n\n:::\n\n::::\n'],
  ['{{% alert color="warning" %}}Text{{% /alert %}}\n', ':::caution\n\nText\n\n:::\n'],
  ['{{< highlight sh >}}\nreport\n{{< /highlight >}}\n', '```bash risk=unknown\nreport\n```\n'],
  ['```sh\nget {{< param version >}}\n```\n', 'get "$VERSION"\n'],
  [':::info Since 2.0\nText\n:::\n', ':::note[Since 2.0]\nText\n:::\n'],
  ['## Steps {#how}\n', '<a id="how"></a>\n\n## Steps\n'],
  ['<details>\n```sh\nreport\n```\n</details>\n', '<details>\n\n```bash risk=unknown\n'],
  ['<?php\n```\n', '<?php\n```\n'],
  ['```a``` <br>\n', '```a``` <br>\n'],
  ['---\nslug: /first\n---\n', 'slug: first\n'],
  ['- ```sh\n  report\n  ```\n', '- ```bash risk=unknown\n  report\n  ```\n'],
  ['```text\n!!! note\n    {{< note >}}\n```\n', '```text\n!!! note\n    {{< note >}}\n```\n'],
] as const)('%j becomes %j', ([source, expected]) => {
  const { text, notes } = importPage(source);
  expect(text).toContain(expected);
  expect(notes).toEqual([]);
});

const [one, two] = ['```sh\none\n```', '```sh\ntwo\n```'];
const indent = (text: string) => text.replaceAll(/^/gm, '    ');

test.for([
  `=== "A"\n${indent(one)}\n\n=== "B"\n${indent(two)}`,
  `{{< tabs >}}\n{{% tab "A" %}}\n${one}\n{{% /tab %}}\n{{% tab "B" %}}\n${two}\n{{% /tab %}}\n{{< /tabs >}}`,
  `import Tabs from '@theme/Tabs';\n\n<Tabs>\n<TabItem value="A">\n${one}\n</TabItem>\n<TabItem value="B">\n${two}\n</TabItem>\n</Tabs>`,
])('of the tabs %j, only the first runs, and the note names the line of the second', (tabs) => {
  const source = `${tabs}\n\n${one}\n`;
  const { text, notes } = importPage(source);
  expect(text.match(/^\*\*.*|^```bash.*|^import.*/gm)).toEqual([
    '**A**',
    '```bash risk=unknown',
    '**B**',
    '```bash risk=unknown skip="an alternative to the first tab"',
    '```bash risk=unknown',
  ]);
  const line = source.split('\n').findIndex((each) => each.trim() === 'two');
  expect(notes).toMatchObject([{ line }]);
});

test.for([
  ['![b](../img/b.png#dark)', '![b](./img/b.png)', 0],
  ['![b](gone.png)', '![b](/gone.png)', 1],
  ['![b][c]\n\n[c]: ../../static/c.svg', '[c]: /static/c.svg', 1],
  ['[a](Disk.mdx#full)', '[a](./Disk.md#full)', 0],
  ['[a](../disk/)', '[a](./Disk.md)', 0],
  ['[a](/docs/v2/tuning)', '[a](../tuning/index.md)', 0],
  ['[a](/docs/{{< param version >}}/tuning)', '[a](../tuning/index.md)', 0],
  ['[a](/docs/v1/tuning)', '[a](/docs/v1/tuning)', 1],
] as const)('%j becomes %j, with %i notes', ([source, expected, count]) => {
  const { text, notes } = importPage(source);
  expect(text).toContain(expected);
  expect(notes).toHaveLength(count);
});

test('front matter that Starlight refuses becomes a comment, and the title stays text', () => {
  const { text } = importPage('---\ntitle: 3.10\ntemplate: home.html\nweight: 2\n---\n');
  expect(text).toBe(
    "---\ntitle: '3.10'\n# template: home.html\nweight: 2\nrunbook:\n  tags: [imported]\n---\n",
  );
});

test('a page that cannot be a runbook gets its title, and the note names the line', () => {
  const { text, steps, notes } = importPage('# Odd\n\nText\n        ```sh\n\n```sh\nls\n```\n');
  expect(text).toMatch(
    /^---\ntitle: Odd\nrunbook:\n {2}tags: \[imported\]\n {2}run: marked\n---\n/,
  );
  expect(steps).toBe(0);
  expect(notes).toMatchObject([{ line: 4, message: expect.stringContaining('not converted') }]);
});

test('of two pages that are named after one alert, neither lists it', () => {
  const { text, notes } = importPage(
    '## Meaning\n\n```sh\nkubectl get pods\n```',
    'ops/QueueFull.md',
  );
  expect(text).not.toContain('alerts:');
  expect(notes).toMatchObject([{ message: expect.stringContaining('several pages') }]);
});

test('a file keeps its name if the better one is taken', () => {
  const renamed = renameFiles(['_index.md', 'a.md', 'a.mdx'], (name) => name === 'index.md');
  expect([...renamed.values()]).toEqual(['_index.md', 'a.md', 'a.mdx']);
});
