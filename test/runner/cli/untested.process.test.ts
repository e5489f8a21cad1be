// A page that nothing tests does not change the host of its writer.
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { parseRunbook, planRuns, runRunbooks } from '../../../runner/public-api.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { check, effect, fence } from './live-page.ts';
import { page, readIfThere, runCli, startCli } from './run-cli.ts';

const look = check('look', 'ok');
const change = effect('wipe') + look;
const scenario = (alert: string) =>
  `---\ntitle: Trouble\nscenario: { alert: ${alert} }\n---\n\n## Outcome\n\n${look}`;
const tested = page(look, '  alerts: [Down]\n');
const base = { 'docs/tested.md': tested, '_scenarios/s.md': scenario('Down') };
const linkTo = (link: string) =>
  page(
    `${fence('bash name=ask risk=read-only', 'echo bad')}| If it reports | Then |\n| --- | --- |\n| \`bad\` | Continue with [it](${link}) |\n`,
  );

async function project(files: Record<string, string>) {
  const cwd = await scratchFolder({
    'runbook.config.mjs':
      'export const config = { template: [], targets: { here: { policy: "open" } } };',
    ...files,
  });
  const effects = () => readIfThere(join(cwd, 'effects'));
  const call = async (words: string) => {
    const { exitCode, stdout, stderr } = await runCli(cwd, words.split(' '));
    return { exitCode, output: stdout + stderr, effects: effects() };
  };
  return { cwd, call, effects };
}

const refused = { exitCode: 2, output: expect.stringContaining('untested'), effects: undefined };

describe('an untested page', () => {
  test.for([
    'run docs',
    'run docs/p.md',
    'run docs/p.md --target local',
    'update docs',
    'vacuity docs',
    'check --strict docs',
  ])('is refused by `%s`', async (words) => {
    const { call } = await project({ ...base, 'docs/p.md': page(change) });
    expect(await call(words)).toEqual(refused);
  });

  test.for([
    ['an unclassed script', page(fence('bash', 'sh wipe.sh') + look)],
    ['a substitution', page(fence('bash', 'echo "$(sh wipe.sh)"') + look)],
    ['a redirection', page(effect('wipe', '') + look)],
    ['another language', page(fence('js run', 'true') + look)],
    ['its Teardown', page(`${look}## Teardown\n\n${effect('wipe')}`)],
    ['a linked page', linkTo('q.md')],
  ])('is refused if its change is in %s', async ([, text = '']) => {
    const others = { 'wipe.sh': 'touch effects', 'docs/q.md': page(change) };
    const { call } = await project({ ...base, ...others, 'docs/p.md': text });
    expect(await call('run docs/p.md')).toEqual(refused);
  });

  test('is refused in a project without scenarios too, where `check` does not warn', async () => {
    const { call } = await project({ 'web/p.md': page(change) });
    const ran = await call('run web');
    expect(ran).toEqual(refused);
    expect(ran.output).toContain('`local: true`');
    expect((await call('check web')).output).not.toContain('untested');
  });

  test('is named by `watch`, as is a scenario without a page, and the others run', async () => {
    const wrong = { 'docs/p.md': page(change), '_scenarios/old.md': scenario('Old') };
    const { cwd, effects } = await project({ ...base, ...wrong });
    const watch = startCli(cwd, ['watch', 'docs']);
    onTestFinished(async () => void (watch.kill('SIGINT') && (await watch)));
    const printed: string[] = [];
    watch.stdout?.on('data', (text) => printed.push(`${text}`));
    await expect.poll(() => printed.join('')).toMatch(/\d passed/);
    expect(printed.join('')).toMatch(/plan\/scenario-page.*untested/s);
    expect(effects()).toBeUndefined();
  });

  test('is refused by the library, unless the caller names a target whose policy is open', async () => {
    const text = page(fence('bash', 'echo wipe >"$EFFECTS"') + look);
    const { cwd, effects } = await project({ ...base, 'docs/p.md': text });
    // The library keeps its journal and its record in the working directory.
    const before = process.cwd();
    process.chdir(cwd);
    onTestFinished(() => process.chdir(before));
    const { runbook } = parseRunbook({ path: join(cwd, 'docs/p.md'), text });
    const env = { PATH: process.env['PATH'] ?? '', EFFECTS: join(cwd, 'effects') };
    const options = { env, signal: new AbortController().signal, environment: {} };
    const run = async (place = {}) => {
      for await (const event of runRunbooks(planRuns(runbook, undefined, place).plans, options))
        if (event.kind === 'run-finished') return event.report.runbooks[0]?.steps[0]?.reason;
      throw new Error('The run has no report');
    };
    const target = { name: 'here', prefix: [], env: { RUNBOOK_LOCKS: join(cwd, 'locks') } };
    expect(await run()).toContain('`local: true`');
    expect(await run({ target })).toContain("`policy: 'open'`");
    expect(effects()).toBeUndefined();
    await run({ target: { ...target, policy: 'open' } });
    expect(effects()).toBe('wipe\n');
  });

  test('runs on a target, and is only a warning to `check`', async () => {
    const { call } = await project({ ...base, 'docs/p.md': page(change) });
    expect(await call('check docs')).toEqual({ ...refused, exitCode: 0 });
    expect(await call('run docs/p.md --target here')).toMatchObject({ effects: 'wipe\n' });
  });
});

test.for([
  ['it says so', base, page(change, '  local: true\n')],
  [
    'it only reads',
    base,
    page(fence('bash', 'echo "$(ls 2>/dev/null)" | wc -l') + fence('text expect', '<integer>')),
  ],
  [
    'the section that it links to only reads',
    { ...base, 'docs/q.md': page(`## Look\n\n${check('see', 'ok')}## Fix\n\n${change}`) },
    linkTo('q.md#look'),
  ],
  [
    'the config says so',
    { ...base, 'runbook.config.mjs': 'export const config = { template: [], local: true };' },
    page(change),
  ],
] as const)('a page runs on this host if %s', async ([, files, text]) => {
  const { call } = await project({ ...files, 'docs/p.md': text });
  expect(await call('run docs/p.md')).toMatchObject({ exitCode: 0 });
  expect((await call('check docs/p.md')).output).not.toContain('untested');
});

describe('a scenario without a page', () => {
  test.for([
    ['check docs', '_scenarios/old.md', 2],
    ['run docs', '_scenarios/old.md', 2],
    ['run docs/*.md', '_scenarios/old.md', 2],
    ['check docs', 'docs/emptied/_scenarios/old.md', 2],
    ['check docs/tested.md', '_scenarios/old.md', 0],
    ['run docs/tested.md', '_scenarios/old.md', 0],
  ] as const)('is named by `%s` in %s, with exit code %i', async ([words, file, exitCode]) => {
    const { call } = await project({ ...base, [file]: scenario('Old') });
    expect(await call(words)).toMatchObject({ exitCode, output: expect.stringContaining(file) });
  });

  test('is named if its key is misspelt and it has no Cause', async () => {
    const misspelt = scenario('Down').replace('scenario:', 'test:');
    const { call } = await project({ ...base, '_scenarios/old.md': misspelt });
    expect((await call('check docs')).output).toContain('without the key `scenario:`');
  });
});
