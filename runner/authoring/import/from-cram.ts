// Tests of cram, prysk and dune: commands indented by two with their output, and prose between them.
import { convertCramProse } from './cram-prose.ts';
import { readExpectedLine } from './expected-line.ts';
import { writeFacts } from './front-matter.ts';
import { harnessNotes } from './harness.ts';
import {
  type Exchange,
  type ImportedPage,
  type ImportNote,
  quoteYaml,
  transcript,
} from './page.ts';

export function fromCram(source: string, name: string): ImportedPage {
  const lines = source.split('\n');
  const notes: ImportNote[] = [];
  const body: string[] = [];
  let steps = 0;
  for (let index = 0; index < lines.length;) {
    const line = lines[index] ?? '';
    if (!line.startsWith('  $ ')) {
      const start = index;
      while (lines[index]?.startsWith('  $ ') === false) index++;
      const prose = convertCramProse(lines.slice(start, index), start + 1, notes);
      for (const text of prose[0] === '' && body.at(-1) === '' ? prose.slice(1) : prose)
        body.push(text);
      continue;
    }
    const { exchange, next } = readExchange(lines, index, notes);
    if (body.at(-1) !== '' && body.length > 0) body.push('');
    for (const text of [...transcript(exchange), '']) body.push(text);
    steps++;
    index = next;
  }
  const text = [
    '---',
    `title: ${quoteYaml(name)}`,
    ...writeFacts({}),
    '---',
    '',
    '## Steps',
    '',
    ...body,
  ].join('\n');
  return { text: `${text.trimEnd()}\n`, steps, notes };
}

function readExchange(
  lines: readonly string[],
  start: number,
  notes: ImportNote[],
): { readonly exchange: Exchange; readonly next: number } {
  const code = [(lines[start] ?? '').slice(4)];
  let index = start + 1;
  for (; /^ {2}>(?: |$)/.test(lines[index] ?? ''); index++)
    code.push((lines[index] ?? '').slice(4));
  const output: string[] = [];
  let exitCode = 0;
  for (
    ;
    (lines[index] ?? '').startsWith('  ') && !(lines[index] ?? '').startsWith('  $ ');
    index++
  ) {
    const line = (lines[index] ?? '').slice(2);
    const [, ended] = /^\[(\d+)\]$/.exec(line) ?? [];
    if (ended !== undefined) {
      exitCode = Number(ended);
      continue;
    }
    const { text, note } = readExpectedLine(line);
    output.push(text);
    if (note !== undefined) notes.push({ line: index + 1, message: note });
  }
  notes.push(...harnessNotes(code, start + 1));
  return { exchange: { code, output, exitCode }, next: index };
}
