// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are bash
import { describe, expect, test } from 'vitest';
import type { RunReport, StepReport } from '../../../runner/model/report.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { noTemplate, page, runCli } from './run-cli.ts';

const config =
  "export const config = { template: [], local: true, targets: { far: { policy: 'open', shell: 'env' } } };\n";

/** Attributes, code, and what is said about the step. */
const cases: readonly (readonly [string, string, RegExp])[] = [
  ['', 'cp no-such-file backup\necho saved', /^pass Unexpected exit code `1` in line 11, `cp no/],
  ['', 'cp no-such-file backup && echo saved\necho next', /^pass .*before `&&` in line 11/],
  ['', 'echo a > no/such/file\necho saved', /^pass Unexpected exit code `1` in line 11/],
  ['', 'export V=$(false)', /^pass Unexpected exit code `1` in line 11/],
  ['', 'echo "$(ls no-such-file)"', /^pass Unexpected exit code `2` in line 11/],
  ['', 'false | cat\ntrue', /^pass Unexpected exit code `1` in line 11/],
  ['', 'f() {\n  false\n  true\n}\nf', /^pass Unexpected exit code `1` in line 12/],
  ['', 'for a in 1 2; do test $a = 2; done', /^pass Unexpected exit code `1` in line 11/],
  ['', 'grep -q a /dev/null\necho looked', /^pass Unexpected exit code `1` in line 11/],
  ['', 'echo $((1 / 0))\ntrue', /^pass .* in line 11/],
  ['', 'if [ a -gt 1 ]; then echo more; fi', /^pass Unexpected error of a shell in line 11/],
  ['', "sh -c 'no-such-program; true'", /^pass Unexpected error of a shell/],
  [
    '',
    'if no-such-program 2>/dev/null; then echo up; fi',
    /^pass Unexpected missing program in line 11/,
  ],
  ['', 'no-such-program || true', /^pass Unexpected missing program in line 11/],
  ['', 'no-such-program &', /^pass Unexpected missing program in line 11/],
  [
    '',
    'true\nnohup no-such-program >/dev/null 2>&1 &',
    /^pass Unexpected missing program in line 12/,
  ],
  ['', 'test -d / && exit 0\nfalse', /^pass Unexpected end of the shell in line 11/],
  ['exit=1', 'cp no-such-file backup\nfalse', /^pass Unexpected exit code `1` in line 11[^|]*$/],
  ['', 'cd no-such-folder\necho here', /^fail Unexpected exit code `1` in line 11, `cd no/],
  ['', '. ./no-such.env\necho here', /^fail Unexpected exit code `1` in line 11/],
  ['', 'cd no-such-folder && echo there\necho here', /^pass .* in line 11/],
  ['', 'cd no-such-folder || echo absent\ntrue', /^pass $/],
  ['', 'false || true\nif false; then :; fi\n! false\nA=$(false) || true', /^pass $/],
  ['', 'false\necho "code $?"', /^pass $/],
  ['', 'n=0; ((n++)); yes | head -1; read -r a </dev/null; true', /^pass $/],
  ['', 'command -v no-such-program || echo none', /^pass $/],
  ['', 'tail -f /dev/null &\nkill $!; wait $!; true', /^pass $/],
  ['', 'cat <<END\nno-such-program &\nEND', /^pass $/],
  ['', "echo 'false; true' > a.env; . ./a.env; echo progress >&2", /^pass $/],
  ['', 'set -u; IFS=1; echo a\nexit 0', /^pass $/],
  ['exit=1', 'f() {\n  (\n    false\n  )\n}\nf', /^pass $/],
  ['exit=1', 'cd no-such-folder', /^pass $/],
];

const said = ({ outcome, reason, warnings = [] }: StepReport): string =>
  `${outcome} ${reason ?? warnings.join(' | ')}`;

describe.each([
  ['the local shell', []],
  ['the shell of a target', ['--target', 'far']],
])('in %s', (_, options) => {
  test('a failure before the end of a step fails it or is named, unless the page deals with it', async () => {
    const pages = cases.map(([words, code], index) => [
      `${index}.md`,
      page(`\`\`\`bash risk=read-only ${words}\n${code}\n\`\`\`\n`),
    ]);
    const folder = await scratchFolder({
      ...Object.fromEntries(pages),
      'runbook.config.mjs': config,
    });
    const { stdout } = await runCli(folder, ['run', '.', '--json', ...options]);
    const { runbooks }: RunReport = JSON.parse(stdout);
    for (const [index, [, code, expected]] of cases.entries()) {
      const step = runbooks.find(({ file }) => file === `${index}.md`)?.steps[0];
      expect.soft(step && said(step), code).toMatch(expected);
    }
  });

  test('the line is that of the page, also after a Setup further down', async () => {
    const body = '## Steps\n\n```bash\nfalse\ntrue\n```\n\n## Setup\n\n```bash\ntrue\n```\n';
    const folder = await scratchFolder({ 'a.md': page(body), 'runbook.config.mjs': config });
    const { stdout } = await runCli(folder, ['run', 'a.md', ...options]);
    expect(stdout).toContain('exit code `1` in line 13, `false`');
  });
});

test.each(['pretty', 'github', 'markdown', 'junit', 'tap'])(
  'the reporter %s names a command that failed in a step that passed, without its secret',
  async (reporter) => {
    const folder = await scratchFolder({
      'page.md': page('```bash\nls "$TOKEN" # made-up-value\necho saved\n```\n'),
      'runbook.config.mjs':
        "export const config = { template: [], local: true, secrets: ['TOKEN'] };\n",
    });
    const { exitCode, stdout } = await runCli(folder, ['run', '.', '--reporter', reporter], {
      TOKEN: 'made-up-value',
    });
    expect(exitCode).toBe(0);
    expect(stdout).toContain('in line 11');
    expect(stdout).not.toContain('made-up-value');
  },
);

test('the step after one with `&` sees its exit code', async () => {
  const folder = await scratchFolder({
    'page.md': page(
      '```bash exit=3\ntrue &\n(exit 3)\n```\n\n```bash\necho $?\n```\n\n```text expect\n3\n```\n',
    ),
    'runbook.config.mjs': noTemplate,
  });
  expect((await runCli(folder, ['run', '.'])).exitCode).toBe(0);
});

test('with `run: marked`, a run counts the blocks that it left out, and names those that look like steps', async () => {
  const blocks = '```bash run\ntrue\n```\n\n```bash name=verify\nfalse\n```\n\n```sh\nfalse\n```\n';
  const folder = await scratchFolder({
    'page.md': page(blocks, '  run: marked\n'),
    'runbook.config.mjs': noTemplate,
  });
  const { exitCode, stdout, stderr } = await runCli(folder, ['run', '.']);
  expect(exitCode).toBe(0);
  expect(stdout).toContain('left out  2 blocks without `run` in page.md');
  expect(stderr.match(/parse\/unmarked-step/g)).toHaveLength(1);
});
