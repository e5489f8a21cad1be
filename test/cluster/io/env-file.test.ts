import { expect, test } from 'vitest';
import { parseEnvFile } from '../../../cluster/io/env-file.ts';

test.each([
  ['a line of blanks', 'A=1\n   \nB=2\n', { A: '1', B: '2' }],
  ['an indented comment', 'A=1\n  # C=3\n\tB=2', { A: '1', B: '2' }],
  ['a line that sets nothing', 'A=1\nnonsense\nB=2', { A: '1', B: '2' }],
  ['an empty value', 'A=\nB=2', { A: '', B: '2' }],
  ['line ends of Windows', 'A=1\r\n\r\nB="2"\r\n', { A: '1', B: '2' }],
  ['export, blanks and a comment', 'export A = x=y # why\n# last=1', { A: 'x=y' }],
  ['quotes', `A="a #b\\n"\nB='"\\n'\nC=\`1\nD=2\``, { A: 'a #b\n', B: '"\\n', C: '1\nD=2' }],
  ['a name twice', 'A=1\nA=2', { A: '2' }],
])('a file with %s is read whole', (_, text, values) => {
  expect(parseEnvFile(text)).toEqual(values);
});
