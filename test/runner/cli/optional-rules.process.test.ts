// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are bash
// The checks that a config turns on.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { CheckDocument } from '../../../runner/results/report/check-schema.ts';
import { needsPrograms } from '../../support/needs.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { rows } from '../page/check/pages.ts';
import { fence } from './live-page.ts';
import { page, runCli } from './run-cli.ts';

const facts = `  parameters:
    HOST: { description: One., example: a }
    NODES: { description: Some., example: a, type: list }
`;
const turnOn = (name: string): string => `rules: { 'check/${name}': 'warning' }`;

async function checkPages(settings: string, bodies: readonly string[], env = {}) {
  const folder = await scratchFolder({
    ...Object.fromEntries(
      bodies.map((body, at) => [`${at}.md`, page(`## Steps\n\n${body}`, facts)]),
    ),
    'runbook.config.mjs': `export const config = { template: [], local: true, ${settings} };`,
  });
  const { stdout, stderr } = await runCli(folder, ['check', '.', '--json'], env);
  const found = (JSON.parse(stdout) as CheckDocument).diagnostics.filter(({ code }) =>
    /long-change|hidden-state|shellcheck|needless-silence/.test(code),
  );
  const named = bodies.filter((_, at) => found.some(({ file }) => file === `${at}.md`));
  return { found, named, stderr };
}

const toPages = (text: string): string[] =>
  rows(text).map((row) =>
    row
      .split(' → ')
      .map((code) => fence('bash', code))
      .join(''),
  );
const repeat = (lines: number, info = 'bash risk=mutating'): string =>
  fence(info, 'rm /a\n'.repeat(lines));
const silence = (name: string): string => `<!-- runbook ignore check/${name}: it is meant -->\n\n`;

test('they are off by default, and so are complaints about their comments', async () => {
  const bodies = [repeat(9), ...toPages('a=$(id) → ls $a'), silence('long-change') + repeat(1)];
  expect((await checkPages('', bodies)).found).toEqual([]);
});

test('a change may have five lines, or as many as the config says', async () => {
  const long = [repeat(6), repeat(6, 'bash'), fence('bash', 'rm /a; '.repeat(90))];
  const needless = silence('long-change') + repeat(1);
  const fine = [
    repeat(5),
    repeat(9, 'bash risk=read-only'),
    silence('long-change') + repeat(6),
    fence('bash', '# why\n\nrm /a\n'.repeat(5)),
  ];
  expect((await checkPages(turnOn('long-change'), [...long, needless, ...fine])).named).toEqual([
    ...long,
    needless,
  ]);
  expect((await checkPages(`${turnOn('long-change')}, maxChangeLines: 6`, long)).named).toEqual([]);
});

test('a step must work in a new shell', async () => {
  const hidden = toPages(`
a=1 → echo "$a"
a=1 → a=$((a + 1))
a=1 → a+=2; echo "$a"
a=(1) → [[ \${a[0]} ]]
read -r a b < /f → cat <<END⏎$b⏎END
for a in 1; do :; done → echo "$a"
HOST=\${HOST%:*} → ssh "$HOST" id
on() { id; } → x=$(on)
alias k=kubectl → k get pods
cd /srv → rm -r cache
cd /srv && ls → id → git pull
set -euo pipefail → id | wc
shopt -s nullglob → ls /a/*
trap 'rm /a' EXIT → id
umask 077 → id > /a
. /etc/app → echo "$PORT"
source venv/bin/activate → pip list
export KUBECONFIG=/a → kubectl get pods
PATH=/opt:$PATH → tool
exec 9> /lock → flock 9
tool & → kill $!
tool → echo $?
`);
  const fine = toPages(`
a=1; echo "$a" → a=2; echo "$a"
a=1 tool → echo "$a $HOME $HOST"
a=1 → awk '{ print $a }' /f # $a
a=1 → while read -r a; do echo "$a"; done < /f
(a=1; cd /srv; umask 077) → echo "$a" > f
on() { local a=1; }; on → echo "$a"
cd /srv && make → systemctl status app.service | grep active → ls /srv
cd /srv; make → cd /srv; make
cd /srv; make; cd - → ls
set -e; id; id → set -e; id; id
set -e; id; set +e → id; id
ssh db 'cd /srv; a=1' → ls "$a"
umask 077; id > /a → cat /a
tool → tool; echo $?
`);
  const captured =
    fence('bash', 'A=1; echo "$A"') +
    fence('text expect', '<A word>') +
    fence('bash each=NODE', 'echo "$A $NODE"');
  const transcript = fence('console', '$ a=1\n$ echo "$a"\n1');
  expect(
    (await checkPages(turnOn('hidden-state'), [...hidden, ...fine, captured, transcript])).named,
  ).toEqual(hidden);
});

test(
  'ShellCheck names the place in the page, and knows its values',
  needsPrograms('shellcheck'),
  async () => {
    const { found } = await checkPages(turnOn('shellcheck'), [
      '1. Look:\n\n   ```bash\n   id\n   ls\t$HOST\n   ```\n',
      ...toPages(
        'a=1 → echo "$a"\nHOSTS=1; ssh db "ls $HOST $HOSTS"\nls $NODES\n# shellcheck disable=SC2086⏎id⏎ls $HOST',
      ),
      silence('shellcheck') + fence('bash', 'ls $HOST'),
    ]);
    expect(found).toMatchObject([
      {
        file: '0.md',
        message: expect.stringContaining('SC2086'),
        span: { line: 19, column: 7, endColumn: 12 },
      },
    ]);
  },
);

test('without ShellCheck, a note says what was not checked', async () => {
  const body = silence('shellcheck') + fence('bash', 'ls $HOST');
  expect(await checkPages(turnOn('shellcheck'), [body], { PATH: '/nonexistent' })).toMatchObject({
    found: [],
    stderr: expect.stringContaining('ShellCheck is not installed'),
  });
});

test.each(['init', 'init --lab'])('`%s` turns them on, and its pages pass', async (command) => {
  const folder = await scratchFolder({});
  await runCli(folder, command.split(' '));
  for (const name of ['long-change', 'hidden-state', 'shellcheck'])
    expect(readFileSync(join(folder, 'runbook.config.mjs'), 'utf8')).toContain(
      `'check/${name}': 'warning'`,
    );
  expect(await runCli(folder, ['check', '--strict', 'docs'])).toMatchObject({ exitCode: 0 });
});
