// Markdown for scrut and runme, and pages that show commands behind a `$ `. Everything else on the page stays.
import { type ExpectedLine, readExpectedLine } from './expected-line.ts';
import { harnessNotes } from './harness.ts';
import {
  type Exchange,
  factLines,
  factsNote,
  type ImportedPage,
  type ImportNote,
  literalLine,
  quoteYaml,
  step,
  transcript,
  unknownRisk,
} from './page.ts';
import { areRunmeWords, readRunmeWords } from './runme-words.ts';

interface Block {
  readonly indent: string;
  readonly fence: string;
  readonly language: string;
  readonly info: string;
  readonly content: readonly string[];
  /** Line of the opening fence. */
  readonly line: number;
}

interface Converted {
  readonly lines: readonly string[];
  readonly steps: number;
}

const scrut = /^(?:scrut|testcase)$/;
const shells = /^(?:sh|bash|shell|zsh|console|shell-session|shellsession|terminal)$/;

/** Languages besides shells that runme executes. */
const interpreted = /^(?:js|javascript|ts|typescript|py|python|go|rb|ruby|php|perl|lua|rust)$/;
/** Front matter with which scrut and runme change how a page runs. */
const settings = /^(?:cwd|prepend|append|defaults|total_timeout|shell(?!: *(?:\S*\/)?bash *$)):/;

export function fromMarkdown(source: string, name: string): ImportedPage {
  const lines = source.split('\n');
  const notes: ImportNote[] = [];
  const { facts, rest, offset } = splitFrontMatter(lines, name);
  if (facts.isNew) notes.push(factsNote);
  for (const [index, line] of lines.slice(0, offset).entries())
    if (settings.test(line))
      notes.push({ line: index + 1, message: `\`${line}\` has no counterpart` });
  const parts = splitBlocks(rest, offset);
  const isScrut = parts.some((part) => typeof part !== 'string' && scrut.test(part.language));
  const body: string[] = [];
  let steps = 0;
  for (const part of parts) {
    if (typeof part === 'string') {
      body.push(part);
      continue;
    }
    const isProse = isScrut && !scrut.test(part.language);
    const converted = isProse ? leaveOut(part, notes) : convert(part, notes);
    for (const line of converted.lines) body.push(line === '' ? line : part.indent + line);
    steps += converted.steps;
  }
  return { text: `${[...facts.lines, ...body].join('\n').trimEnd()}\n`, steps, notes };
}

/** Fenced blocks, and the lines between them. `offset`: number of lines above `rest`. */
function splitBlocks(rest: readonly string[], offset: number): readonly (string | Block)[] {
  const parts: (string | Block)[] = [];
  for (let index = 0; index < rest.length; ) {
    const [, indent = '', fence, language = '', info = ''] =
      /^( *)(`{3,}|~{3,})[ \t]*([^\s{`]*)([^`]*)$/.exec(rest[index] ?? '') ?? [];
    if (fence === undefined) {
      parts.push(rest[index] ?? '');
      index++;
      continue;
    }
    const closing = new RegExp(`^ {0,${indent.length + 3}}${fence}+\\s*$`);
    let last = index + 1;
    while (last < rest.length && !closing.test(rest[last] ?? '')) last++;
    const margin = new RegExp(`^ {0,${indent.length}}`);
    const content = rest.slice(index + 1, last).map((line) => line.replace(margin, ''));
    parts.push({ indent, fence, language, info, content, line: offset + index + 1 });
    index = last + 1;
  }
  return parts;
}

/** scrut runs only its own blocks. All others are examples, whatever their language. */
function leaveOut(block: Block, notes: ImportNote[]): Converted {
  const { fence, language, content, line } = block;
  if (!shells.test(language)) return unchanged(block);
  notes.push({ line, message: `scrut does not run this \`${language}\` block, so it is skipped` });
  const isTranscript = content.find((text) => text.trim() !== '')?.startsWith('$ ') === true;
  const words = `${isTranscript ? 'console' : 'bash'} skip="not run by scrut" ${unknownRisk}`;
  return { lines: [fence + words, ...content, fence], steps: 1 };
}

function unchanged({ fence, language, info, content }: Block): Converted {
  return { lines: [`${fence}${language}${info}`, ...content, fence], steps: 0 };
}

function convert(block: Block, notes: ImportNote[]): Converted {
  const { language, content, info, line } = block;
  const first = content.find((line) => line.trim() !== '' && !line.startsWith('#')) ?? '';
  if (scrut.test(language)) {
    if (info.trim() !== '') notes.push({ line, message: `\`${info.trim()}\` has no counterpart` });
    notes.push(...harnessNotes(content, line + 1));
    return fromTranscript(block, notes, { read: readExpectedLine, write: step });
  }
  // To runme, a prompt is decoration, and every line is a command.
  if (shells.test(language) && areRunmeWords(info))
    return fromRunme({ ...block, content: content.map((text) => text.replace(/^\$ /, '')) }, notes);
  if (interpreted.test(language) && areRunmeWords(info))
    notes.push({ line, message: `a \`${language}\` block does not run in a runbook` });
  if ((shells.test(language) || language === '') && first.startsWith('$ '))
    return fromTranscript(block, notes, {
      read: (line) => ({ text: literalLine(line) }),
      write: transcript,
    });
  if (shells.test(language)) return fromRunme(block, notes);
  return unchanged(block);
}

/** One block for each command, so that each has its own exit code. */
function fromTranscript(
  { content, line }: Block,
  notes: ImportNote[],
  {
    read,
    write,
  }: {
    readonly read: (line: string) => ExpectedLine;
    readonly write: (exchange: Exchange) => readonly string[];
  },
): Converted {
  const exchanges: { code: string[]; output: string[]; exitCode: number }[] = [];
  for (const [index, text] of content.entries()) {
    const current = exchanges.at(-1);
    if (text.startsWith('$ ')) exchanges.push({ code: [text.slice(2)], output: [], exitCode: 0 });
    // Comments above the first command.
    else if (current === undefined) continue;
    else if (/^>(?: |$)/.test(text) && current.output.length === 0)
      current.code.push(text.slice(2));
    else if (current.code.at(-1)?.endsWith(' \\')) current.code.push(text);
    else if (/^\[\d+\]$/.test(text)) current.exitCode = Number(text.slice(1, -1));
    else {
      const expected = read(text);
      current.output.push(expected.text);
      if (expected.note !== undefined)
        notes.push({ line: line + 1 + index, message: expected.note });
    }
  }
  const lines = exchanges.flatMap((exchange: Exchange, index) => [
    ...(index === 0 ? [] : ['']),
    ...write({ ...exchange, output: trimEnd(exchange.output) }),
  ]);
  return { lines, steps: exchanges.length };
}

function fromRunme({ fence, info, content, line }: Block, notes: ImportNote[]): Converted {
  const { words, lost } = readRunmeWords(info);
  for (const message of lost) notes.push({ line, message });
  const risk = /(?:^|\s)(risk=(?:read-only|mutating|destructive))(?:\s|$)/.exec(info)?.[1];
  return {
    lines: [`${fence}${['bash', ...words, risk ?? unknownRisk].join(' ')}`, ...content, fence],
    steps: 1,
  };
}

function trimEnd(lines: readonly string[]): readonly string[] {
  return lines.slice(0, lines.findLastIndex((line) => line !== '') + 1);
}

function splitFrontMatter(lines: readonly string[], name: string) {
  const end = lines[0] === '---' ? lines.indexOf('---', 1) : -1;
  const own = end < 0 ? [] : lines.slice(1, end);
  const rest = lines.slice(end + 1);
  const isNew = !own.some((line) => line.startsWith('runbook:'));
  const heading = rest.find((line) => line.startsWith('# '))?.slice(2);
  const title = own.some((line) => line.startsWith('title:'))
    ? []
    : [`title: ${quoteYaml(heading ?? name)}`];
  const facts = ['---', ...title, ...own, ...(isNew ? factLines : []), '---'];
  return {
    facts: { lines: end < 0 ? [...facts, ''] : facts, isNew },
    rest,
    offset: end + 1,
  };
}
