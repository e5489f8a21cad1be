// An imported page does what the original did, or a note names the line that differs.
import { expect, test } from 'vitest';
import { convertInCollection } from '../../../../runner/authoring/import/convert.ts';
import { readExpectedLine } from '../../../../runner/authoring/import/expected-line.ts';
import { fromCram } from '../../../../runner/authoring/import/from-cram.ts';
import { fromMarkdown } from '../../../../runner/authoring/import/from-markdown.ts';

const block = (info: string, content: string): string => `~~~${info}\n${content}\n~~~\n`;

test.for([
  ['sh {"ignore":"true"}', 'dropdb shop'],
  ['sh {"excludeFromRunAll":"true"}', '$ dropdb shop'],
  ['sh {"excludeFromRunAll":"true","interactive":"true"}', 'dropdb shop'],
] as const)('a block that runme leaves out is skipped: %s', ([info, content]) => {
  expect(fromMarkdown(block(info, content), 'page').text).toMatch(
    /^~~~bash skip="[^"]+" risk=unknown\ndropdb shop\n~~~$/m,
  );
});

test('a block in a list is converted where it stands', () => {
  const { text } = fromMarkdown(
    '1. Ask:\n\n   ```sh\n   $ date \\\n     -u\n   now\n   ```\n',
    'page',
  );
  expect(text).toContain('   ```console risk=unknown\n   $ date \\\n   >   -u\n   now\n   ```\n');
});

test.for([
  ['---\ncwd: ..\n---\n', 2, '`cwd: ..` has no counterpart'],
  ['---\nshell: zsh\n---\n', 2, '`shell: zsh` has no counterpart'],
  [block('scrut {timeout: 3s}', '$ true'), 1, '`{timeout: 3s}` has no counterpart'],
  [block('scrut', '$ ls $TESTDIR'), 2, 'the original tool sets `$TESTDIR`; a runbook does not'],
  [block('scrut', '$ exit 80'), 2, '`exit 80` skipped the test; in a runbook, it fails'],
  [
    block('sh', '$ oc debug node/a'),
    2,
    'this command enters or leaves another shell, so it is a step by hand',
  ],
  [block('py {"name":"sum"}', 'print(1)'), 1, 'a `py` block does not run in a runbook'],
] as const)('a note says what is lost of %j', ([source, line, message]) => {
  expect(fromMarkdown(source, 'page').notes).toMatchObject([{ line, message }]);
});

test('empty lines in the output of a cram test stay', () => {
  expect(fromCram('  $ cat list\n  a\n  \n  \n  b\n', 'page').text).toContain('a\n\n\nb\n');
});

test('escapes become their characters, unless these are control characters', () => {
  expect(readExpectedLine(String.raw`\x41\tC:\\temp (esc)`)).toEqual({ text: 'A\tC:\\temp' });
  expect(readExpectedLine(String.raw`ring\a (esc)`).note).toContain('control characters');
});

test.for([
  ['bash', 'dropdb shop'],
  ['console', '$ dropdb shop'],
] as const)('a `%s` block that scrut never ran is skipped, with a note', ([language, content]) => {
  const { text, notes } = fromMarkdown(block(language, content) + block('scrut', '$ true'), 'page');
  expect(text).toContain(`~~~${language} skip="not run by scrut" risk=unknown\n${content}\n`);
  expect(notes).toEqual([
    {
      line: 1,
      message: `scrut does not run this \`${language}\` block, so it is skipped`,
      unrun: 'step',
    },
  ]);
});

test('the risk of a step that may change something is unknown unless its source states it', () => {
  expect(fromCram('  $ true\n', 'page').text).toContain('```console risk=unknown\n');
  const blocks = [
    block('scrut', '$ true'),
    block('sh', 'report'),
    block('sh risk=read-only', 'report'),
  ];
  expect(blocks.map((source) => /bash (.*)/.exec(fromMarkdown(source, 'page').text)?.[1])).toEqual([
    'risk=unknown',
    'risk=unknown',
    'risk=read-only',
  ]);
});

test('an output of any length is imported', () => {
  const lines = '  x\n'.repeat(200_000);
  expect(fromCram(`  $ yes\n${lines}`, 'page').steps).toBe(1);
  expect(fromMarkdown(block('scrut', `$ yes\n${lines}`), 'page').steps).toBe(1);
});

test('a block that `check` would refuse becomes a step by hand, and the rest of its page runs', () => {
  const codes = ['kubectl get pods', "ssh db1 'uptime; df -h'", 'kubectl delete pod a'];
  const source = codes.map((code) => block('bash', code)).join('\n');
  const { text, steps, notes } = convertInCollection('disk.md', Buffer.from(source));
  expect(steps).toBe(3);
  expect(text?.match(/by=hand.*\n.*/g)).toEqual([expect.stringContaining('uptime')]);
  expect(notes).toContainEqual(
    expect.objectContaining({ line: 5, message: expect.stringContaining('`&&`') }),
  );
});
