// An imported page runs what its reader would type, and fails if its output is wrong.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { block } from '../../../support/judge-page.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { noTemplate, runCli } from '../../cli/run-cli.ts';

/** Imports the page, and allows it to change its scratch folder. */
async function importPage(...parts: readonly string[]) {
  const cwd = await scratchFolder({
    'wiki/page.md': parts.join('\n'),
    'runbook.config.mjs': noTemplate,
  });
  expect(await runCli(cwd, ['import', 'wiki', '--to', 'docs'])).toMatchObject({ exitCode: 0 });
  const path = join(cwd, 'docs/page.md');
  const read = () => readFileSync(path, 'utf8');
  const edit = (from: string, to: string) => writeFileSync(path, read().replace(from, to));
  edit('runbook:\n', 'runbook:\n  local: true\n');
  return {
    read,
    edit,
    call: (command: string) => runCli(cwd, [command, 'docs']),
    has: (name: string) => existsSync(join(cwd, name)),
  };
}

test('wrong output in a block of its own fails the page, until `update` has corrected it', async () => {
  const { call, read } = await importPage(block('bash', 'expr 2 + 2'), block('output', '5'));
  expect(await call('run')).toMatchObject({ exitCode: 1 });
  expect(await call('update')).toMatchObject({ exitCode: 0 });
  expect(read()).not.toContain('\n5\n');
  expect(await call('run')).toMatchObject({ exitCode: 0 });
});

test('the output of one command includes its standard error', async () => {
  const { call } = await importPage(block('bash', 'echo 1.2 >&2'), block('text', '1.2'));
  expect(await call('run')).toMatchObject({ exitCode: 0 });
});

test('a script to save does not run, and neither does a change below a command with a template', async () => {
  const { call, has } = await importPage(
    block('bash', 'touch first'),
    block('bash', 'mkdir release-{{ version }}'),
    block('bash', 'touch last'),
    block('bash title="mark.sh"', '#!/bin/bash\ntouch "./$1/marked"'),
  );
  expect(await call('run')).toMatchObject({ exitCode: 4 });
  expect(['marked', 'first', 'release-{{', 'last'].filter(has)).toEqual(['first']);
});

test.for([
  [
    '<Tabs\n  groupId="system"\n  defaultValue="one">\n<TabItem value="one">\n',
    block('bash', 'touch first'),
    '</TabItem>\n<TabItem value="two">\n',
    block('bash', 'touch second'),
    '</TabItem>\n</Tabs>',
  ],
  [
    '{{< tabpane >}}',
    '{{< tab header="One" lang="bash" >}}\n# make the file\ntouch first\n{{< /tab >}}',
    '{{< tab header="Two" lang="bash" >}}\ntouch second\n{{< /tab >}}',
    '{{< /tabpane >}}',
  ],
])('only the first tab runs: %j', async (parts) => {
  const { call, has } = await importPage(...parts);
  expect(await call('run')).toMatchObject({ exitCode: 0 });
  expect(['first', 'second'].filter(has)).toEqual(['first']);
});

test('an indented transcript passes', async () => {
  const { call } = await importPage(block('console', '  $ echo hello\n  hello'));
  expect(await call('run')).toMatchObject({ exitCode: 0 });
});

test('a comment above a prompt stays above its command', async () => {
  const { call, read } = await importPage(
    block('sh', '# count them\n$ echo 3\n3\n# and again\n$ echo 4\n4'),
  );
  expect(read()).toMatch(/`# count them`\n.*\n\$ echo 3\n.*`# and again`\n.*\n\$ echo 4\n/s);
  expect(await call('run')).toMatchObject({ exitCode: 0 });
});

const stale = '$ echo version 2\nversion 1';

test('one `update` rewrites all stale samples of an imported page', async () => {
  const { call } = await importPage(
    block('console', `${stale}\n$ echo hello >new.txt\n$ wc -l new.txt\n2 new.txt`),
  );
  expect(await call('update')).toMatchObject({ exitCode: 0 });
  expect(await call('run')).toMatchObject({ exitCode: 0 });
});

test('below a stale sample, `update` runs no command that is known to change something', async () => {
  const { call, has } = await importPage(block('console', `${stale}\n$ rm -r ./wiki`));
  expect(await call('update')).toMatchObject({
    exitCode: 1,
    stdout: expect.stringContaining('fixture'),
  });
  expect(has('wiki')).toBe(true);
});

test('without the tag `imported`, a stale sample also guards a step of unknown risk', async () => {
  const { call, edit, has } = await importPage(block('console', `${stale}\n$ echo hello >new.txt`));
  edit('[imported]', '[]');
  expect(await call('update')).toMatchObject({ exitCode: 1 });
  expect(has('new.txt')).toBe(false);
});
