// Which plain blocks hold commands, and which paragraphs send the reader away and back.
import { expect, test } from 'vitest';
import { parseRunbook } from '../../../../runner/index.ts';
import { findDetours, findPlainCommands } from '../../../../runner/page/check/loose-ends.ts';
import { parseMarkdown } from '../../../../runner/page/parse/markdown.ts';
import { readPlainText } from '../../../../runner/page/parse/plain-text.ts';
import { block } from '../../../support/judge-page.ts';
import { look, page } from '../../plan/walk/walk-pages.ts';

function countFindings(body: string): number {
  const text = page(`${look('dbctl status')}\n${body}\n`);
  const { blocks, paragraphs } = readPlainText(parseMarkdown(text));
  const { runbook } = parseRunbook({ path: 'p.md', text });
  return [...findPlainCommands(runbook, blocks), ...findDetours(paragraphs)].length;
}

test.for([
  'dbctl drain db-1',
  'kubectl get pods',
  'systemctl restart db',
  'amtool alert add --alertmanager.url=http://localhost:9093',
  './repair.sh',
  '$ frobnicate\ndone',
  '# as root\nNODE=db-1\nssh "$NODE" uptime',
  'PGHOST=db-1 psql',
  'for NODE in $NODES; do\n  frobnicate "$NODE"\ndone',
])('%j is a command', (code) => {
  expect(countFindings(block('text', code))).toBe(1);
});

test.for([
  'NAME  READY\nweb-0  1/1',
  'docker   running   3h',
  'ls: cannot access /data: No such file or directory',
  'nodes = ceil(nodes now × growth)',
  'PATH=/usr/bin\n15 * * * * dbctl backup',
  'connection refused by db-1',
  '/var/lib/db/data',
  '',
])('%j is no command', (code) => {
  expect(countFindings(block('text', code))).toBe(0);
});

test('a command is found in a block without a language, in an indented one, and in a list', () => {
  const forms = [
    '```\ndbctl stop\n```',
    'Run:\n\n    dbctl stop',
    '- Run:\n\n  ```txt\n  dbctl stop\n  ```',
  ];
  expect(forms.map(countFindings)).toEqual([1, 1, 1]);
});

test('an expectation, a step by hand and a skipped step are no plain blocks', () => {
  const infos = ['text expect', 'text by=hand', 'bash skip="needs a second site"'];
  expect(infos.map((info) => countFindings(block(info, 'dbctl stop')))).toEqual([0, 0, 0]);
});

test.for([
  ['[Take it back](back.md) has the commands. Come back here afterward.', 1],
  ['Follow **[the repair](/repair/)**, and then return to this step.', 1],
  ['Do [the repair](repair.md) and come back.', 1],
  ['Do [the repair](#repair). Come back here afterward.', 0],
  ['If the node does not come back, [escalate](/escalation/).', 0],
  ['[Replace it](replace.md) if it will not come back.', 0],
] as const)('%j has %i detours', ([text, count]) => {
  expect(countFindings(text)).toBe(count);
});
