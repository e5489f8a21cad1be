// What lets a page stay short: refusals, a shared table, asides, and notes about removed steps and parameters.
import { expect, test } from 'vitest';
import { parseRunbook } from '../../../runner/index.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { noTemplate, page, runCli } from './run-cli.ts';

const fence = (info: string, code: string) => `\`\`\`${info}\n${code}\n\`\`\`\n\n`;
const step = (name: string, code: string) => fence(`bash name=${name} risk=read-only`, code);
const expects = (text: string) => fence('text expect', text);
const table = (...rows: string[]) =>
  `| If it reports | Then |\n| --- | --- |\n${rows.join('\n')}\n\n`;

async function run(files: Record<string, string>, args: string[]) {
  const folder = await scratchFolder({ 'runbook.config.mjs': noTemplate, ...files });
  const { exitCode, stdout, stderr } = await runCli(folder, args);
  return { exitCode, output: stdout + stderr };
}

const refusing = step(
  'plan',
  "echo 'refused: db-b is down' >&2; echo '  hint: start it' >&2; false",
);
const refusals = "  refusals: ['refused:']\n";

test('a refusal hands over with the words of the tool, and no later step runs', async () => {
  const body = `## Steps\n\n${refusing}${expects('Plan')}${step('later', 'echo late$((6 * 7))')}`;
  const { exitCode, output } = await run({ 'a.md': page(body, refusals) }, ['run', 'a.md']);
  expect(output).toContain('refused: db-b is down; hint: start it');
  expect(output).not.toContain('late42');
  expect(exitCode).toBe(4);
});

test('without `refusals`, the same output is a failure', async () => {
  const body = `## Steps\n\n${refusing}${expects('Plan')}`;
  expect((await run({ 'a.md': page(body) }, ['run', 'a.md'])).exitCode).toBe(1);
});

test.for([
  ['`db-b is down`', 'exit=0,1', 0],
  ['`db-b is down`', '', 4],
  ['anything else', 'exit=0,1', 4],
])('with the row %s and %j, a refusal ends with %i', async ([condition, words, code]) => {
  const declared = refusing.replace('read-only', `read-only ${words}`);
  const body = `## Steps\n\n${declared}${table(`| ${condition} | Continue |`)}`;
  expect((await run({ 'a.md': page(body, refusals) }, ['run', 'a.md'])).exitCode).toBe(code);
});

const tool = step('define', "tool() { echo 'refused: db-b is down' >&2; return 1; }; echo ready");
const afterTool = (steps: string) =>
  page(
    `## Steps\n\n${tool}${expects('ready')}${steps}${step('later', 'echo late$((6 * 7))')}`,
    refusals,
  );

test.for([
  'tool\necho drained',
  'tool && echo first\necho drained',
  'tool 2>&1\necho drained',
  'ANSWER=$(tool); echo drained',
  'for node in a b; do tool; echo drained; done',
])('a refusal before the last command hands over too: %j', async (code) => {
  const text = afterTool(step('drain', code) + expects('...\ndrained'));
  const { exitCode, output } = await run({ 'a.md': text }, ['run', 'a.md']);
  expect(output).toContain('refused: db-b is down');
  expect(output).not.toContain('late42');
  expect(exitCode).toBe(4);
});

test.for([
  ['handles the failure', step('drain', 'tool || echo drained') + expects('drained')],
  [
    'expects it',
    step('drain', 'tool 2>&1 || true\necho drained') + expects('refused: <any>\ndrained'),
  ],
  ['only quotes a log', step('log', "echo 'refused: long ago'; echo end") + expects('...\nend')],
])('a page goes on after the words of a refusal if it %s', async ([, steps = '']) => {
  expect((await run({ 'a.md': afterTool(steps) }, ['run', 'a.md'])).exitCode).toBe(0);
});

const findings = page(
  `## Steps\n\n${step('diagnose', 'echo healthy')}${table(
    '| `disk-full <HOST word>` | [Free it](#free-it) |',
    '| `healthy` | Done |',
    '| anything else | Stop: the shared page gives up |',
  )}### Free it\n\n${step('free', 'FREED=$HOST; echo "freed $HOST"')}${expects('freed db-c')}`,
);

const alertPage = (code: string) =>
  page(
    `## Steps\n\n${step('look', code)}${table(
      '| `all well` | Done |',
      '| another known cause | Continue with [its fix](findings.md) |',
      '| anything else | Stop: this page gives up |',
    )}`,
  );

test('a shared row leads straight to its fix, and the run returns to the alert’s own step', async () => {
  const look = `[ -z "\${FREED:-}" ] && echo 'disk-full db-c' || echo 'all well'`;
  const files = { 'a.md': alertPage(look), 'findings.md': findings };
  const { exitCode, output } = await run(files, ['run', 'a.md', '--json']);
  const [{ steps }] = JSON.parse(output).runbooks;
  expect(steps.map(({ id }: { id: string }) => id)).toEqual(['look', 'free', 'look']);
  expect(exitCode).toBe(0);
});

test('each page keeps its own answer to an unknown cause', async () => {
  const files = { 'a.md': alertPage('echo strange'), 'findings.md': findings };
  const { exitCode, output } = await run(files, ['run', 'a.md']);
  expect(output).toContain('this page gives up');
  expect(exitCode).toBe(4);
});

test('`another known cause` must link to a page with a table', async () => {
  const files = {
    'a.md': alertPage('true'),
    'findings.md': page(`## Steps\n\n${step('a', 'true')}`),
  };
  const { output } = await run(files, ['check', 'a.md']);
  expect(output).toContain('expected a link to a page with a table');
});

const withAside = page(
  `## Steps\n\n${step('whole', 'echo a')}${expects('a')}` +
    `## How it works\n\n<!-- aside -->\n\n${step('part', 'echo b')}${expects('b')}`,
);

const scenarioOf = (section: string) =>
  `---\ntitle: By hand\nscenario:\n  page: ../a.md\n  section: ${section}\n---\n\n## Outcome\n\n${step('outcome', 'echo c')}${expects('c')}`;

test.for<[string, Record<string, string>, string[]]>([
  ['the page alone', {}, ['whole']],
  [
    'a scenario that names it',
    { '_scenarios/s.md': scenarioOf('how-it-works') },
    ['part', 'outcome'],
  ],
])('an aside runs only for its scenario: %s', async ([, files, ids]) => {
  const { output } = await run({ 'a.md': withAside, ...files }, ['run', '.', '--json']);
  const [{ steps }] = JSON.parse(output).runbooks;
  expect(steps.map(({ id }: { id: string }) => id)).toEqual(ids);
});

test('a scenario can begin at a section of the main path, and goes on from there', async () => {
  const sections = ['One', 'Two', 'Three'].map(
    (title) => `## ${title}\n\n${step(title.toLowerCase(), 'echo a')}${expects('a')}`,
  );
  const files = { 'a.md': page(sections.join('')), '_scenarios/s.md': scenarioOf('two') };
  const [{ steps }] = JSON.parse((await run(files, ['run', '.', '--json'])).output).runbooks;
  expect(steps.map(({ id }: { id: string }) => id)).toEqual(['two', 'three', 'outcome']);
});

test('a scenario that names no section of its page is refused', async () => {
  const files = { 'a.md': withAside, '_scenarios/s.md': scenarioOf('how-it-work') };
  const { exitCode, output } = await run(files, ['run', '.']);
  expect(output).toContain('Unexpected section `how-it-work`');
  expect(exitCode).toBe(2);
});

test.for([':::danger\nThe outage begins here.\n:::', '> [!WARNING]\n> The outage\n> begins here.'])(
  'a warning belongs to the step directly below it: %j',
  (callout) => {
    const text = page(`## Steps\n\n${callout}\n\n${step('stop', 'true')}${step('next', 'true')}`);
    const steps = parseRunbook({ path: 'a.md', text }).runbook.sections[0]?.steps ?? [];
    expect(steps.map(({ warning }) => warning)).toEqual(['The outage begins here.', undefined]);
  },
);
