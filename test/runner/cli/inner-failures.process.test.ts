// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are bash
import { describe, expect, test } from 'vitest';
import { scratchFolder } from '../../support/scratch.ts';
import { noTemplate, page, spawnCli } from './run-cli.ts';

const config =
  "export const config = { template: [], local: true, rules: { 'check/read-only-change': 'off' }, targets: { far: { policy: 'open', shell: 'env' } } };\n";

/** A command that must not run. Its output is looked for. */
const later = 'echo LATER';
const table =
  '\n| If it reports | Then |\n| --- | --- |\n| `up` | Done |\n| anything else | Done |\n';

/** The attributes, the code, what is said about the step, and what stands below it. */
const cases = [
  ['', `cp no-such-file backup\n${later}`, /^fail Unexpected exit code `1` in line 11, `cp no/],
  ['', `true\ntrue\nls no-such-file\n${later}`, /^fail Unexpected exit code `2` in line 13, `ls/],
  ['', `false; ${later}`, /^fail/],
  ['', `cp no-such-file backup && echo saved\n${later}`, /^fail .* in line 11/],
  ['', `true &&\n  ls no-such-file && # comment\n  true\n${later}`, /^fail .* in line 12/],
  ['', `test -d / && ls no-such-file && true\n${later}`, /^fail/],
  ['', `false || ls no-such-file && true\n${later}`, /^fail/],
  ['', 'true && test -d no-such && true\ntrue', /^pass $/],
  ['', 'yes | head -1 && true\ntrue', /^pass $/],
  ['', `cat no-such-file | grep -v a && true\n${later}`, /^fail/],
  ['', `grep a no-such-file > found && true\n${later}`, /^fail/],
  ['', 'echo b | grep -q a && false\ntrue', /^pass $/],
  ['', `! true\n${later}`, /^fail/],
  ['', `echo a > no/such/file\n${later}`, /^fail/],
  ['', `{ true; } > no/such/file\n${later}`, /^fail/],
  ['', `while read -r a; do :; done < no-such-file\n${later}`, /^fail/],
  ['', `read -r a < no-such-file\n${later}`, /^fail/],
  ['unclassed', `export V=$(false)\n${later}`, /^fail/],
  ['unclassed', `V=$(false; true)\n${later}`, /^fail/],
  ['unclassed', `V=$(false) W=$(true)\n${later}`, /^fail/],
  ['', `${later} "$(cat no-such-file | wc -l)"`, /^fail/],
  ['unclassed', `${later} \`false\``, /^fail/],
  ['unclassed', `${later} "$(echo "$(false)")" && true`, /^fail/],
  ['unclassed', `true | ${later} "$(false)"`, /^fail/],
  ['unclassed', `cat <<END\nLATER $(false)\nEND`, /^fail/],
  ['unclassed', `for a in $(false) b; do ${later}; done`, /^fail/],
  ['unclassed', `case $(false) in *) ${later};; esac`, /^fail/],
  ['unclassed', `[[ -z $(false) ]]\n${later}`, /^fail/],
  ['unclassed', `cat <(false)\n${later}`, /^fail/],
  ['unclassed', `while read -r a; do :; done < <(echo a; false)\n${later}`, /^fail/],
  ['unclassed', `echo "\${V:-$(false)}"\n${later}`, /^fail/],
  ['unclassed', `echo $(($(false) + 1))\n${later}`, /^fail/],
  ['unclassed', `false | cat\n${later}`, /^fail/],
  ['', `echo a | while read -r a; do false; ${later}; done`, /^fail/],
  ['', `f() {\n  false\n  ${later}\n}\nf\n${later}`, /^fail .* in line 12/],
  ['unclassed', `f() { local v=$(false); ${later}; }; f`, /^fail/],
  ['', `( false; ${later} )\n${later}`, /^fail/],
  ['', `for a in 1 2; do test $a = 2; ${later}; done`, /^fail/],
  ['', `while true; do false; done; ${later}`, /^fail/],
  ['', `eval 'false; ${later}'`, /^fail/],
  ['', `grep -q a /dev/null\n${later}`, /^fail/],
  ['', `echo $((1 / 0))\n${later}`, /^fail/],
  ['', `false & true &\nwait\n${later}`, /^fail/],
  ['', `false & a=$!; true & wait $a $!\n${later}`, /^fail/],
  ['', '{ false; true; } &\ntail --pid $! -s 0.01 -f /dev/null', /^fail .*line 11.* in a job/],
  ['', `trap 'echo trapped' ERR\nfalse\n${later}`, /^fail/],
  ['', `trap - ERR; set +E\nf() { false; ${later}; }; f`, /^fail/],
  ['', `. <(echo 'trap true ERR')\nfalse\n${later}`, /^fail/],
  ['', `cd no-such-folder\n${later}`, /^fail Unexpected exit code `1` in line 11, `cd no/],
  ['', `. ./no-such.env\n${later}`, /^fail/],
  ['', `no-such-program\n${later}`, /^fail Unexpected exit code `127` \(command not found\)/],
  ['', 'no-such-program &', /^fail .*not found\) in line 11/],
  ['', 'true\nnohup no-such-program >/dev/null 2>&1 &', /^fail .*not found\) in line 12/],
  ['exit=1', `cp no-such-file backup\n${later}; false`, /^fail .* line 11.* its last command/],
  ['unclassed exit=1', `grep a "$(false)"`, /^fail .* its last command/],
  ['exit=1', `f() { false; ${later}; false; }; f`, /^fail .* its last command/],
  ['exit=1', `( false; ${later}; false )`, /^fail .* its last command/],
  ['exit=1', `if true; then false; ${later}; fi`, /^fail .* its last command/],
  ['exit=failure', `echo $((1 / 0))\n${later}; false`, /^fail .* its last command/],
  ['unclassed exit=1', 'diff <(echo a) <(false)', /^fail .* its last command/],
  ['exit=1', 'f() { diff <(echo a) <(echo b); }; f', /^pass $/],
  ['unclassed', 'echo up $((0 + 0$(false)))', /^fail .* its last command/, table],
  ['exit=0,1', 'ls no-such-file', /^fail .*expected `0` or `1`/],
  ['', `echo up; false; ${later}`, /^fail .* its last command/, table],
  ['', `for a in 1 2; do echo up; false; done`, /^fail .* its last command/, table],
  ['', `echo up; grep a no-such-file; ${later}`, /^fail .* its last command/, table],
  ['', 'cat no-such-file | grep a; echo up', /^fail .* its last command/, table],
  ['', 'cat no-such-file | grep a', /^fail The command failed/, table],
  ['', 'grep a /dev/null; echo up', /^pass $/, table],
  ['', 'true; echo up; false', /^pass $/, table],
  ['', 'if [ a -gt 1 ]; then echo more; fi', /^fail Unexpected exit code `2`/],
  ['', 'if [[ 1.5 -gt 1 ]]; then echo more; fi', /^pass Unexpected error of a shell in line 11/],
  ['', 'if no-such-program 2>/dev/null; then :; fi', /^fail .*command not found/],
  ['', 'no-such-program || true', /^pass Unexpected missing program in line 11/],
  ['', 'cd no-such-folder || echo absent\ntrue', /^pass $/],
  ['', 'false || true\nif false; then :; fi\n! false\nA=$(false) || true', /^pass $/],
  ['', 'false && true || true\nif [ -z "$(grep a /dev/null)" ]; then :; fi', /^pass $/],
  ['', '[ -e no-such ] && false\ngrep -q a /dev/null && false\ntrue', /^pass $/],
  ['', 'for a in 1 2; do (exit $((2 - a))) && break; true; done', /^pass $/],
  ['', 'f() { false && kill $$; }; if f; then exit 8; fi', /^pass $/],
  ['', 'same() { diff <(echo a) <(echo b); }; if same; then false; fi', /^pass $/],
  ['', 'false\ntest $? = 1\n(exit 3); code=$?; test $code = 3', /^pass $/],
  ['', 'true | true\ntest "${PIPESTATUS[1]}" = 0\nfalse | true\ntest "$PIPESTATUS" = 1', /^pass $/],
  ['', 'n=0; ((n++)); yes | head -1; a=$(yes | head -1); read -rd "" a <<<b; true', /^pass $/],
  ['', 'A=1 B=$(echo $A); test "$B" = 1; test -d / && : /usr && test "$_" = /usr', /^pass $/],
  ['', 'alias greet=echo\ngreet "$(echo a)"\ndeclare KEPT=1', /^pass $/],
  ['', 'f() { true && cat <(echo "$(echo a)"); }; bash -c "$(declare -f f); f"', /^pass $/],
  ['', 'printf 7 > pid; read -r a < pid; test $a = 7', /^pass $/],
  ['', 'command -v no-such-program || echo none', /^pass $/],
  ['', 'tail -f /dev/null &\nkill $!; wait $!; tail -f /dev/null & kill $!; wait', /^pass $/],
  ['', '{ true; false; } &\nwait $! || true', /^pass $/],
  ['', '{ false; true; } &\nwait $! || true', /^fail .*line 11.* in a job/],
  ['unclassed', 'echo A=1 > b.env; export $(xargs < b.env) && test "$A" = 1', /^pass $/],
  ['', 'cat <<END\nno-such-program &\nEND', /^pass $/],
  ['', "echo 'false; true' > a.env; . ./a.env; echo progress >&2", /^pass $/],
  ['', 'set -u; IFS=1; echo "$(echo a)"\nexit 0', /^pass $/],
  ['exit=1', 'f() {\n  (\n    true\n    false\n  )\n}\nf', /^pass $/],
  ['exit=1', 'true\nif true; then true; false; fi', /^pass $/],
  ['exit=1', 'cd no-such-folder', /^pass $/],
  ['exit=0,1', 'false', /^pass $/],
];

/** A step is read-only, unless it is to be `unclassed`. */
const withRisk = (words) =>
  words.includes('unclassed') ? words.replace('unclassed', '') : `risk=read-only ${words}`;

const said = ({ outcome, reason, warnings = [] }) => `${outcome} ${reason ?? warnings.join(' | ')}`;

describe.each([
  ['the local shell', []],
  ['the shell of a target', ['--target', 'far']],
])('in %s', (_, options) => {
  const run = async (files) => {
    const folder = await scratchFolder({ ...files, 'runbook.config.mjs': config });
    const { stdout, stderr } = await spawnCli(folder, ['run', '.', '--json', ...options]);
    expect(stdout, stderr).not.toBe('');
    return JSON.parse(stdout).runbooks;
  };

  test('a failure ends its step and fails it, unless the page deals with it', async () => {
    const pages = cases.map(([words, code, , below = ''], index) => [
      `${index}.md`,
      page(`\`\`\`bash ${withRisk(words)}\n${code}\n\`\`\`\n${below}`),
    ]);
    const runbooks = await run(Object.fromEntries(pages));
    for (const [index, [, code, expected]] of cases.entries()) {
      const runbook = runbooks.find(({ file }) => file === `${index}.md`);
      const [step = runbook] = runbook.steps;
      expect.soft(said(step), code).toMatch(expected);
      expect.soft(step.stdout ?? '', code).not.toContain('LATER');
    }
  });

  test('a step that a failure has ended is repeated in the same shell', async () => {
    const step = 'TRIES=$((TRIES + 1))\ntest "$(test $TRIES = 3 && echo ok)" = ok\necho "$TRIES"';
    const body = `\`\`\`bash risk=read-only within=30s every=10ms\n${step}\n\`\`\`\n\n\`\`\`text expect\n3\n\`\`\`\n`;
    expect(await run({ 'a.md': page(body) })).toMatchObject([{ outcome: 'pass' }]);
  });

  test('a job that fails after its own step fails the step that is running', async () => {
    const steps = ['mkfifo go; (cat go; false; true) &> /dev/null &', 'echo > go; wait'];
    const body = steps.map((code) => `\`\`\`bash\n${code}\n\`\`\`\n\n`).join('');
    const [report] = await run({ 'a.md': page(body) });
    expect(report.steps.map(said)).toEqual([
      'pass ',
      expect.stringMatching(/^fail .*line 11.* job/),
    ]);
  });

  test('a failure ends a background step too', async () => {
    const body = `\`\`\`bash risk=read-only background\nfalse\necho ready\n\`\`\`\n\n\`\`\`text expect\nready\n\`\`\`\n`;
    expect(await run({ 'a.md': page(body) })).toMatchObject([{ outcome: 'fail' }]);
  });

  test.each(['yes', 'yes >&2'])('`%s` is ended once it has passed the limit', async (code) => {
    const [{ steps }] = await run({
      'a.md': page(`\`\`\`bash risk=read-only timeout=9m\n${code}\n\`\`\`\n`),
    });
    expect(said(steps[0])).toMatch(/^error Too much output to judge/);
  });
});

test.each(['pretty', 'github', 'markdown', 'junit', 'tap'])(
  'the reporter %s names a missing program in a step that passed, without its secret',
  async (reporter) => {
    const folder = await scratchFolder({
      'page.md': page(
        '```bash risk=read-only\nno-such-program "$TOKEN" || true # made-up-value\necho saved\n```\n',
      ),
      'runbook.config.mjs': "export const config = { template: [], secrets: ['TOKEN'] };\n",
    });
    const { exitCode, stdout } = await spawnCli(folder, ['run', '.', '--reporter', reporter], {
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
  expect((await spawnCli(folder, ['run', '.'])).exitCode).toBe(0);
});

test('with `run: marked`, a run counts the blocks that it left out, and names those that look like steps', async () => {
  const blocks = '```bash run\ntrue\n```\n\n```bash name=verify\nfalse\n```\n\n```sh\nfalse\n```\n';
  const folder = await scratchFolder({
    'page.md': page(blocks, '  run: marked\n'),
    'runbook.config.mjs': noTemplate,
  });
  const { exitCode, stdout, stderr } = await spawnCli(folder, ['run', '.']);
  expect(exitCode).toBe(0);
  expect(stdout).toContain('left out  2 blocks without `run` in page.md');
  expect(stderr.match(/parse\/unmarked-step/g)).toHaveLength(1);
});
