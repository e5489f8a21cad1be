// Pages that were written for people become runbooks that do what they show.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { block } from '../../../support/judge-page.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { noTemplate, runCli } from '../../cli/run-cli.ts';

async function imported(pages: Record<string, string>) {
  const old = Object.entries(pages).map(([name, text]) => [`old/${name}`, text]);
  const cwd = await scratchFolder({ ...Object.fromEntries(old), 'runbook.config.mjs': noTemplate });
  const { stderr, exitCode } = await runCli(cwd, ['import', 'old', '--to', 'new']);
  expect(exitCode, stderr).toBe(0);
  expect(await runCli(cwd, ['check', 'new'])).toMatchObject({ exitCode: 0 });
  return { cwd, stderr, read: (name: string) => readFileSync(join(cwd, name), 'utf8') };
}

test('folders stay, other files are copied, and pages that need a person are listed', async () => {
  const same = {
    'a/index.md': '\uFEFF---\r\ntitle: Only prose\r\n---\r\n',
    'a/graph.svg': '<svg/>',
    'b/index.md': `---\ntitle: Pods\n---\n${block('console', 'NAME  READY\ndb-0  1/1')}`,
    'b/list.md': `${block('sh', 'ls')}- \`\`\`sh\n  reboot\n  \`\`\`\n`,
  };
  const page = `+++\nweight = 2\n+++\n# DiskFull\n\n> ~~~sh\n> $ df <value of mount label from alert>\n> ~~~\n`;
  const { stderr, read } = await imported({ ...same, 'b/disk-full.md': page });
  for (const [name, text] of Object.entries(same)) expect(read(`new/${name}`)).toBe(text);
  expect(stderr.match(/^[^:]+(?=:\d)/gm)).toEqual(['old/b/index.md', 'old/b/list.md']);
  expect(read('new/b/disk-full.md')).toMatch(
    /weight: 2\n.*alerts:\n +- DiskFull\n.*label: mount\n.*> ```bash risk=read-only\n> df "\$MOUNT"\n/s,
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

test('two files with one name are refused before anything is written', async () => {
  const cwd = await scratchFolder({ 'a/x.md': '', 'b/x.md': '' });
  const { stderr } = await runCli(cwd, ['import', 'a/x.md', 'b/x.md', '--to', 'new']);
  expect(stderr).toContain('would both become `new/x.md`');
  expect(existsSync(join(cwd, 'new'))).toBe(false);
});
