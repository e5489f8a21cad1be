// Old anchors and step names that are kept in a file beside the pages.
import { expect, test } from 'vitest';
import { scratchFolder } from '../../support/scratch.ts';
import { page, runCli } from './run-cli.ts';

const step = (name: string) =>
  `\`\`\`bash name=${name} risk=read-only\necho ${name}\n\`\`\`\n\n\`\`\`text expect\n${name}\n\`\`\`\n\n`;
const decision = (link: string) =>
  `\`\`\`bash name=ask risk=read-only\necho full\n\`\`\`\n\n| If it reports | Then |\n| --- | --- |\n| \`full\` | Continue with [the fix](${link}) |\n\n`;

const files = {
  'runbook.config.mjs':
    "export const config = { template: [], local: true, site: { folder: 'docs' } };\n",
  'docs/_former-names.json': JSON.stringify({
    'disks/full.md': { 'clean-up': 'free-space', 'step-wipe': 'free-space' },
  }),
  'docs/disks/full.md': page(`## Look\n\n${step('look')}## Free space\n\n${step('free')}`),
};

async function run(changes: Record<string, string>, args: string[]) {
  const folder = await scratchFolder({ ...files, ...changes });
  const { exitCode, stdout, stderr } = await runCli(folder, args);
  return { exitCode, output: stdout + stderr };
}

const linking = (...anchors: string[]) => ({
  'docs/guide.md': `---\ntitle: Guide\n---\n\n${anchors.map((anchor) => `[See](/disks/full/#${anchor})`).join(' ')}\n`,
});

test('`--step` with a removed name says what replaces it', async () => {
  const { output } = await run({}, ['run', 'docs/disks/full.md', '--step', 'wipe']);
  expect(output).toContain('The section “Free space” replaces it');
});

test('a row of another page follows an old anchor', async () => {
  const caller = { 'docs/a.md': page(`## Steps\n\n${decision('disks/full.md#clean-up')}`) };
  const { output } = await run(caller, ['run', 'docs/a.md', '--json']);
  const [{ steps }] = JSON.parse(output).runbooks;
  expect(steps.map(({ id }: { id: string }) => id)).toEqual(['ask', 'free']);
});

test('a row of the page itself must use the present anchor', async () => {
  const own = page(`## Look\n\n${decision('#clean-up')}## Free space\n\n${step('free')}`);
  const { output } = await run({ 'docs/disks/full.md': own }, ['check', 'docs']);
  expect(output).toContain('Unexpected anchor `#clean-up`');
});

test('links to old anchors and removed steps are not dead, unlike any other', async () => {
  const { output } = await run(linking('clean-up', 'step-wipe', 'other'), ['check', 'docs']);
  expect(output.match(/has no anchor \S+/g)).toEqual(['has no anchor `#other`']);
});

test('`check` notices a section that was renamed again, and one tag keeps all its names', async () => {
  const renamed = (tag: string) => ({
    ...linking('clean-up', 'step-wipe'),
    'docs/disks/full.md': page(`${tag}\n\n## Make room\n\n${step('free')}`),
  });
  expect((await run(renamed(''), ['check', 'docs'])).output).toContain(
    'put `<a id="free-space"></a>` above the heading that replaces it',
  );
  const tagged = await run(renamed('<a id="free-space"></a>'), ['check', '--strict', 'docs']);
  expect(tagged.exitCode, tagged.output).toBe(0);
});

test.for(['{', '[]', '{ "a.md": { "old": 1 } }'])('the file `%s` is refused', async (text) => {
  const { exitCode, output } = await run({ 'docs/_former-names.json': text }, ['check', 'docs']);
  expect(output).toContain('_former-names.json`, expected JSON such as');
  expect(exitCode).toBe(2);
});

test('the file may begin with a byte order mark', async () => {
  const marked = { 'docs/_former-names.json': `\ufeff${files['docs/_former-names.json']}` };
  const { output } = await run({ ...marked, ...linking('clean-up') }, ['check', 'docs']);
  expect(output).toBe('no diagnostics in 2 files\n');
});
