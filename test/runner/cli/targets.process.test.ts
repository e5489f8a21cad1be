// Named targets: what their policy refuses, and the confirmation that someone types.
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { scratchFolder } from '../../support/scratch.ts';
import { openTerminal } from '../../support/terminal.ts';
import { cliEnvironment, main, node, page, readIfThere, runCli } from './run-cli.ts';

const none = '```text expect\n```\n\n';
const step = (attributes: string, code: string): string =>
  `\`\`\`bash ${attributes}\n${code}\n\`\`\`\n\n${none}`;
const body = [
  '## Steps\n\n',
  step('name=look risk=read-only', 'touch looked'),
  step('name=drain risk=mutating', 'touch drained'),
  step('name=wipe risk=destructive', 'touch wiped'),
  step('name=burn risk=destructive skip="never in a test"', 'touch burnt'),
  step('name=verify risk=read-only', '! ls burnt 2>/dev/null'),
].join('');
const config = `export const config = {
  template: [], local: true,
  targets: {
    production: { policy: 'production' },
    staging: { policy: { mutating: 'confirm' } },
    open: { policy: 'open' },
    odd: { shell: 'ssh $HOST' },
  },
};
`;
const files = {
  'a.md': page(body),
  'read-only.md': page(step('name=look risk=read-only', 'touch looked')),
  'runbook.config.mjs': config,
};
const traces = (folder: string): readonly string[] =>
  ['looked', 'drained', 'wiped', 'burnt'].filter(
    (name) => readIfThere(join(folder, name)) !== undefined,
  );

describe('a policy', () => {
  test('refuses the steps of a class, each with its line, and names the flag', async () => {
    const folder = await scratchFolder(files);
    expect(await runCli(folder, ['run', 'a.md', '--target', 'production'])).toEqual({
      exitCode: 2,
      stdout: '',
      stderr: `error: The policy of target \`production\` refuses 1 destructive step; nothing was run
  a.md:26  wipe  destructive
hint: to run it, pass \`--allow destructive\` and confirm the run
`,
    });
    expect(traces(folder)).toEqual([]);
  });

  test.each([
    [
      ['--target', 'staging'],
      '`--confirm staging`. 2 steps of this run change target `staging`; nothing was run\n  a.md:19  drain  mutating\n  a.md:26  wipe  destructive',
    ],
    [
      ['--target', 'production', '--allow', 'destructive'],
      '`--confirm production`. 2 steps of this run change target `production`; nothing was run\n  a.md:19  drain  mutating\n  a.md:26  wipe  destructive',
    ],
  ])('with %j asks for a confirmation, and never hangs without a terminal', async (args, text) => {
    const folder = await scratchFolder(files);
    expect(await runCli(folder, ['run', 'a.md', ...args])).toEqual({
      exitCode: 2,
      stdout: '',
      stderr: `error: Confirmation required: pass ${text}\nhint: the prompt appears only on a terminal, and never in CI\n`,
    });
    expect(traces(folder)).toEqual([]);
  });

  test.each([
    [
      ['a.md', '--target', 'open'],
      ['looked', 'drained', 'wiped'],
    ],
    [
      ['a.md', '--target', 'staging', '--confirm', 'staging'],
      ['looked', 'drained', 'wiped'],
    ],
    [
      ['a.md', '--target', 'production', '--confirm', 'production', '--allow', 'destructive'],
      ['looked', 'drained', 'wiped'],
    ],
    [
      ['a.md', '--target', 'local'],
      ['looked', 'drained', 'wiped'],
    ],
    [['read-only.md', '--target', 'production'], ['looked']],
    [['a.md', '--target', 'production', '--step', 'look'], ['looked']],
  ])('lets %j run', async (args, left) => {
    const folder = await scratchFolder(files);
    const { exitCode, stderr, stdout } = await runCli(folder, ['run', ...args, '--json']);
    const hasChanged = args[2] !== 'local' && left.length > 1;
    expect(stderr).toMatch(hasChanged ? /\n2 changes are in effect on / : /^$/);
    expect(exitCode).toBe(0);
    expect(traces(folder)).toEqual(left);
    const target = args[2];
    if (target !== 'local') expect(JSON.parse(stdout)).toMatchObject({ target });
  });

  test.each([
    [
      ['--target', 'prodction'],
      'Unexpected target `prodction`, expected `production`\nhint: define other targets under `targets` in the config',
    ],
    [
      ['--target', 'moon'],
      'Unexpected target `moon`, expected `local` or `production` or `staging` or `open` or `odd`\nhint: define other targets under `targets` in the config',
    ],
    [
      ['--target', 'constructor'],
      'Unexpected target `constructor`, expected `local` or `production` or `staging` or `open` or `odd`\nhint: define other targets under `targets` in the config',
    ],
    [
      ['--target', 'odd'],
      'Unexpected `$` in the command prefix, expected plain words and quotes, in `targets.odd.shell` of the config\nhint: move commands that need a shell to a script, and specify the script here',
    ],
    [
      ['--target', 'production', '--confirm', 'staging'],
      'Unexpected `--confirm staging`, expected the name of the target, `production`',
    ],
    [
      ['--allow', 'destructive'],
      '`--allow destructive` needs `--target`: only targets have a policy',
    ],
    [
      ['--confirm', 'local', '--target', 'local'],
      '`--confirm local` needs `--target`: only targets have a policy',
    ],
    [
      ['--target', 'open', '--allow', 'everything'],
      "option '--allow <class>' argument 'everything' is invalid. Allowed choices are unclassed, mutating, destructive.\nhint: `runbook run --help` shows the arguments and options",
    ],
  ])('%j is refused', async (args, message) => {
    const folder = await scratchFolder(files);
    expect(await runCli(folder, ['run', 'a.md', ...args])).toEqual({
      exitCode: 2,
      stdout: '',
      stderr: `error: ${message}\n`,
    });
    expect(traces(folder)).toEqual([]);
  });
});

describe('a target', () => {
  const reads = (code: string, expected: string): string =>
    page(
      `\`\`\`bash name=read\n${code}\n\`\`\`\n\n\`\`\`text expect\n${expected}\n\`\`\`\n`,
      '  fixture: up\n',
    );
  const placed = `export const config = {
  template: [], local: true,
  env: { COLOUR: 'red', SIZE: 'small' },
  secrets: ['API_KEY'],
  targets: {
    there: {
      policy: 'open',
      shell: "env 'PLACE=over there'",
      env: { COLOUR: 'blue', PASSPHRASE: 'open sesame' },
      secrets: ['PASSPHRASE'],
    },
  },
};
`;

  test('is entered through its command, with its variables, and brings no fixture up', async () => {
    const folder = await scratchFolder({
      'a.md': reads('echo "$PLACE, $COLOUR, $SIZE"', 'over there, blue, small'),
      '_fixtures/up.md':
        '---\ntitle: Up\nfixture:\n---\n\n## Setup\n\n```bash name=up\ntouch up\n```\n',
      'runbook.config.mjs': placed,
    });
    const { exitCode, stdout } = await runCli(folder, ['run', 'a.md', '--target', 'there']);
    expect(exitCode, stdout).toBe(0);
    expect(readIfThere(join(folder, 'up'))).toBeUndefined();
    expect((await runCli(folder, ['run', 'a.md'])).exitCode).toBe(1);
    expect(readIfThere(join(folder, 'up'))).toBe('');
  });

  test('has secrets that are masked with those of the config, in every report', async () => {
    const folder = await scratchFolder({
      'a.md': reads('echo "$API_KEY, $PASSPHRASE"', 'nothing'),
      '_fixtures/up.md':
        '---\ntitle: Up\nfixture:\n---\n\n## Setup\n\n```bash name=up\ntrue\n```\n',
      'runbook.config.mjs': placed,
    });
    const args = ['run', 'a.md', '--target', 'there', '--report', 'report.json'];
    const { exitCode, stdout, stderr } = await runCli(folder, args, { API_KEY: 'k-12345' });
    expect(exitCode).toBe(1);
    expect(stdout).toContain('+ [secret API_KEY], [secret PASSPHRASE]\n');
    const written = ['report.json', '.runbook/last-run.json'].map((name) =>
      readIfThere(join(folder, name)),
    );
    expect(`${stdout}${stderr}${written.join('')}`).not.toMatch(/k-12345|open sesame/);
  });
});

describe('the prompt', () => {
  const prompt = `2 steps of this run change target \`staging\`:
  a.md:19  drain  mutating
  a.md:26  wipe  destructive
Type \`staging\` to run: `;

  async function start(env: Readonly<Record<string, string>> = {}) {
    const folder = await scratchFolder(files);
    const terminal = openTerminal([node, main, 'run', 'a.md', '--target', 'staging'], {
      cwd: folder,
      env: { ...cliEnvironment, NO_COLOR: '1', ...env },
    });
    return { folder, terminal };
  }

  test('runs once the name of the target was typed', async () => {
    const { folder, terminal } = await start();
    await terminal.waitFor(prompt);
    expect(traces(folder)).toEqual([]);
    terminal.type('staging\r');
    expect(await terminal.exit).toBe(0);
    expect(traces(folder)).toEqual(['looked', 'drained', 'wiped']);
  });

  test.each([
    ['yes\r', 'yes'],
    ['\r', ''],
    ['\u0004', ''],
  ])('runs nothing after %j', async (keys, answer) => {
    const { folder, terminal } = await start();
    await terminal.waitFor(prompt);
    terminal.type(keys);
    expect(await terminal.exit).toBe(2);
    expect(terminal.shown()).toContain(
      `error: Unexpected answer \`${answer}\`, expected the name of the target, \`staging\`; nothing was run\n`,
    );
    expect(traces(folder)).toEqual([]);
  });

  test('ends with 130 at Ctrl-C', async () => {
    const { folder, terminal } = await start();
    await terminal.waitFor(prompt);
    terminal.type('\u0003');
    expect(await terminal.exit).toBe(130);
    expect(traces(folder)).toEqual([]);
  });

  test('does not come in CI, even on a terminal', async () => {
    const { folder, terminal } = await start({ CI: 'true' });
    expect(await terminal.exit).toBe(2);
    expect(terminal.shown()).toContain('Confirmation required: pass `--confirm staging`');
    expect(terminal.shown()).not.toContain('Type `staging`');
    expect(traces(folder)).toEqual([]);
  });
});
