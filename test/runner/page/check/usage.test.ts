// Calls of a team's own programs are compared with their commands and options, wherever they stand on a page.
import { expect, test } from 'vitest';
import { findUsageMistakes } from '../../../../runner/page/check/usage/find-mistakes.ts';
import { readUsage } from '../../../../runner/page/check/usage/usage.ts';
import { parseMarkdown } from '../../../../runner/page/parse/markdown.ts';
import { readSnippets } from '../../../../runner/page/parse/snippets.ts';
import { mayCall } from '../../../../runner/results/record/may-call.ts';

const programs = readUsage({
  tool: ['--version'],
  'tool node drain <node>': ['-w, --within <time>', '--dry-run', '--hosts <machines|loopback>'],
  'tool ssh <node> <command...>': [],
  'other [file...]': ['...'],
});

/** Returns the marked word of each mistake. */
function check(text: string): readonly string[] {
  const lines = text.split('\n');
  return findUsageMistakes(readSnippets(parseMarkdown(text)), lines, programs).map(
    ({ span }) => lines[span.line - 1]?.slice(span.column - 1, span.endColumn - 1) ?? '',
  );
}

const block = (code: string, info = 'bash') => `\`\`\`${info}\n${code}\n\`\`\`\n`;

test.for([
  [block('tool node drain a --whithin 2m'), '--whithin'],
  [block('date\ntool nod drain a'), 'nod'],
  [block('tool node drain a --within'), '--within'],
  [block('tool node drain a --hosts=machine'), 'machine'],
  [block('tool node drain a b'), 'b'],
  [block('tool node drain --dry-run'), 'tool'],
  [block('tool node drain a --dryrun', 'bash undo'), '--dryrun'],
  [block('X=$(ssh db "sudo -u db tool node drain a -x")'), '-x'],
  [block('tool ssh db sudo tool node drian a'), 'drian'],
  [block('$ tool node drain a --force\ndrained', 'console'), '--force'],
  [block('Run `tool node drain --force`.', 'text by=hand'), '--force'],
  [block('tool node drain a --force', 'text'), '--force'],
  ['Then run `tool node drain <node> --force`.', '--force'],
  ['| a |\n| --- |\n| `tool nodes` |', 'nodes'],
  ['---\nrollback: Run `tool node undrain`.\n---\n', 'undrain'],
])('%j has the mistake %s', ([text = '', word]) => {
  expect(check(text)).toEqual([word]);
});

test.for([
  block('tool node drain "$NODE" -w 2m --hosts "$KIND" --dry-run | tail -n 1'),
  block('tool node drain $OPTIONS'),
  block('tool "$GROUP" list --all'),
  block('tool node drain --help'),
  block('tool ssh db ls --all'),
  block('echo a | xargs tool node drain'),
  block('other --anything'),
  block('echo tool nod'),
  block('tool nod', 'text expect'),
  'The command `tool node drain` has `tool node drain --within`.',
])('%j has no mistake', (text) => {
  expect(check(text)).toEqual([]);
});

test.for([
  ['ssh db "sudo /usr/bin/tool backup run"', true],
  ['echo ExecStart=tool backup > unit', true],
  ['tool "$VERB"', true],
  ['tool --verbose \\\n  backup run', true],
  ['command -v tool && tool --version', false],
  ['tool node list', false],
  ['mytool backup', false],
] as const)('whether %j may call `tool backup` is %s', ([code, expected]) => {
  expect(mayCall(code, 'tool backup', ['tool backup', 'tool node'])).toBe(expected);
});
