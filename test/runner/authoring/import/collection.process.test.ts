// Pages that were written for people become runbooks that do what they show.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { block } from '../../../support/judge-page.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { noTemplate, runCli } from '../../cli/run-cli.ts';

async function imported(pages: Record<string, string>) {
  const old = Object.entries(pages).map(([name, text]) => [`old/${name}`, text]);
  const cwd = await scratchFolder({ ...Object.fromEntries(old), 'runbook.config.mjs': noTemplate });
  const { stdout, stderr, exitCode } = await runCli(cwd, ['import', 'old', '--to', 'new']);
  expect(exitCode, stderr).toBe(0);
  expect(await runCli(cwd, ['check', 'new'])).toMatchObject({ exitCode: 0 });
  return { cwd, stdout, stderr, read: (name: string) => readFileSync(join(cwd, name), 'utf8') };
}

test('folders stay, other files are copied, and pages that need a person are listed', async () => {
  const same = {
    'a/index.md': '\uFEFF---\r\ntitle: Only prose\r\nrunbook: { owner: Us }\r\n---\r\n',
    'a/graph.svg': '<svg viewBox="0 0 4 3"/>',
    'b/pods.txt': 'NAME  READY\ndb-0  1/1',
  };
  const page = `+++\nweight = 2\n+++\n# DiskFull\n\n## Meaning\n\n> ~~~sh\n> $ df <value of mount label from alert>\n> ~~~\n`;
  const { stderr, read } = await imported({ ...same, 'b/disk-full.md': page });
  for (const [name, text] of Object.entries(same)) expect(read(`new/${name}`)).toBe(text);
  expect(stderr.match(/^[^:]+(?=:\d)/gm)).toEqual(['old/b/disk-full.md']);
  expect(read('new/b/disk-full.md')).toMatch(
    /weight: 2\n.*alerts:\n +- DiskFull\n.*label: mount\n.*> ```bash risk=read-only skip="meant for another host"\n> df "\$MOUNT"\n/s,
  );
});

test('a value stays text wherever its placeholder was, and output that is not shown may be anything', async () => {
  const commands = String.raw`# It's a comment.
$ POD=other; echo not shown
$ printf '%s\n' <pod> "<pod>_a" '{"a":"<pod>"}' \
    "$(echo <pod>)" '<none>' '<b>x</b>' > first
$ cat <first >out
$ cat <<EOF >>out
it's <pod>
EOF
$ for word in a; do
    echo "$word"
  done
a`;
  const { cwd, read } = await imported({ 'a.md': block('console', commands) });
  const value = `a  'b" $(id) *`;
  expect(await runCli(cwd, ['run', 'new', '--param', `GIVEN_POD=${value}`])).toMatchObject({
    exitCode: 0,
  });
  expect(read('out').replaceAll(value, 'V')).toBe(
    `V\nV_a\n{"a":"V"}\nV\n<none>\n<b>x</b>\nit's V\n`,
  );
});

test('the notes of a large collection fit on a screen, and files have all of them', async () => {
  const page = `See [this](gone.md).\n\n${block('sh', 'ssh db-1')}${block('sh', 'NAME  AGE')}`;
  const names = Array.from({ length: 30 }, (_, index) => `page-${index}.md`);
  const { stdout, stderr, read } = await imported(
    Object.fromEntries(names.map((name) => [name, page])),
  );
  expect(`${stderr}${stdout}`.split('\n').length).toBeLessThanOrEqual(24);
  expect(stderr.match(/and 29 more of this kind/g)).toHaveLength(1);
  expect(stderr).toContain('new/_import-notes.txt lists 30 notes');
  expect(read('new/_import-notes.txt').trimEnd().split('\n')).toHaveLength(30);
  expect(stderr).toContain('new/_import-suggestions.txt lists 60 suggestions');
  expect(read('new/_import-suggestions.txt').trimEnd().split('\n')).toHaveLength(60);
});

test('a page still runs when its steps state their risks, and `check` says what is left to do', async () => {
  const { cwd, read } = await imported({ 'mark.md': block('console', '$ touch flag') });
  const page = read('new/mark.md').replace('risk=unknown', 'risk=mutating');
  writeFileSync(join(cwd, 'new/mark.md'), page);
  expect(await runCli(cwd, ['run', 'new'])).toMatchObject({ exitCode: 0 });
  const { stdout } = await runCli(cwd, ['check', 'new/mark.md', '--json']);
  expect(JSON.parse(stdout).diagnostics).toMatchObject([
    { code: 'check/unverified-change', severity: 'warning', hint: expect.any(String) },
  ]);
});

test('a parameter needs no value if only a skipped step uses it', async () => {
  const page = `${block('sh risk=read-only', 'uptime')}\n${block('sh', 'ls <folder>/{{ version }}')}`;
  const needs = block('sh risk=read-only', 'ls <folder>');
  const { cwd } = await imported({ 'look.md': page, 'needs.md': needs });
  expect(await runCli(cwd, ['run', 'new/look.md'])).toMatchObject({ exitCode: 0 });
  expect(await runCli(cwd, ['run', 'new/needs.md'])).toMatchObject({ exitCode: 2 });
});

test('two files with one name are refused before anything is written', async () => {
  const cwd = await scratchFolder({ 'a/x.md': '', 'b/x.md': '' });
  const { stderr } = await runCli(cwd, ['import', 'a/x.md', 'b/x.md', '--to', 'new']);
  expect(stderr).toContain('would both become `new/x.md`');
  expect(existsSync(join(cwd, 'new'))).toBe(false);
});
