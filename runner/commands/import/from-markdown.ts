// Markdown for scrut and runme, and pages that show commands behind a `$ `. Everything else on the page stays.
import { guessAlert } from '../../alerts/alert-name.ts';
import type { AlertRule } from '../../alerts/rule-file.ts';
import { findAlert } from './alert-labels.ts';
import { readExpectedLine } from './expected-line.ts';
import { fromProse } from './from-prose.ts';
import { splitFrontMatter, writeFrontMatter } from './front-matter.ts';
import { harnessNotes } from './harness.ts';
import { liftInlineCommands } from './inline-commands.ts';
import {
  type Exchange,
  factsNote,
  type ImportedPage,
  type ImportNote,
  step,
  unknownRisk,
} from './page.ts';
import { Placeholders } from './placeholders.ts';
import { areRunmeWords, readRunmeWords } from './runme-words.ts';
import { declareVariables } from './variables.ts';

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

export function fromMarkdown(
  source: string,
  name: string,
  rules: readonly AlertRule[] = [],
): ImportedPage {
  const lines = source.split('\n');
  const notes: ImportNote[] = [];
  const placeholders = new Placeholders(source);
  const { isNew, offset } = splitFrontMatter(lines);
  if (isNew) notes.push(factsNote);
  for (const [index, line] of lines.slice(0, offset).entries())
    if (settings.test(line))
      notes.push({ line: index + 1, message: `\`${line}\` has no counterpart` });
  const parts = splitBlocks(lines.slice(offset), offset);
  const blocks = parts.filter((part): part is Block => !Array.isArray(part));
  const isScrut = blocks.some(({ language }) => scrut.test(language));
  // The tests of scrut and runme take their variables from the environment.
  const isForPeople = !isScrut && !blocks.some(({ info }) => areRunmeWords(info));
  const known = findAlert(rules, name);
  const guessed = guessAlert(name, source);
  // A page may list only alerts that the rules define.
  const alert = rules.length > 0 ? known?.name : guessed;
  const converted = parts.map((part): Converted => {
    if (Array.isArray(part))
      return isForPeople && isNew && (alert ?? guessed)
        ? liftInlineCommands(part, placeholders)
        : { lines: part, steps: 0 };
    const isProse = isScrut && !scrut.test(part.language);
    const block = isProse ? leaveOut(part, notes) : convert(part, placeholders, notes);
    const indented = block.lines.map((line) =>
      line === '' ? part.indent.trimEnd() : part.indent + line,
    );
    return { ...block, lines: indented };
  });
  for (const parameter of isNew ? [] : Object.keys(placeholders.parameters))
    notes.push({ line: 1, message: `declare the parameter \`${parameter}\`` });
  const write = (parameters: object): string => {
    const facts = writeFrontMatter(lines, name, { alert, parameters });
    return `${[...facts, ...converted.flatMap((part) => part.lines)].join('\n').trimEnd()}\n`;
  };
  const draft = write(placeholders.parameters);
  return {
    text:
      isForPeople && isNew ? write(declareVariables(draft, placeholders.parameters, known)) : draft,
    steps: converted.reduce((sum, part) => sum + part.steps, 0),
    notes,
  };
}

/** Fenced blocks, and the lines between them. `offset`: number of lines above `rest`. */
function splitBlocks(rest: readonly string[], offset: number): readonly (string[] | Block)[] {
  const parts: (string[] | Block)[] = [];
  for (let index = 0; index < rest.length; ) {
    const [, indent = '', fence, language = '', info = ''] =
      /^([ >]*)(`{3,}|~{3,})[ \t]*([^\s{`]*)([^`]*)$/.exec(rest[index] ?? '') ?? [];
    if (fence === undefined) {
      const text = parts.at(-1);
      if (Array.isArray(text)) text.push(rest[index] ?? '');
      else parts.push([rest[index] ?? '']);
      index++;
      continue;
    }
    const blank = indent.includes('>') ? '[ >]' : ' ';
    const closing = new RegExp(`^${blank}{0,${indent.length + 3}}${fence}+\\s*$`);
    let last = index + 1;
    while (last < rest.length && !closing.test(rest[last] ?? '')) last++;
    const margin = new RegExp(`^${blank}{0,${indent.length}}`);
    const content = rest.slice(index + 1, last).map((line) => line.replace(margin, ''));
    parts.push({ indent, fence, language, info, content, line: offset + index + 1 });
    index = last + 1;
  }
  return parts;
}

/** scrut runs only its own blocks. All others are examples, whatever their language. */
function leaveOut(block: Block, notes: ImportNote[]): Converted {
  const { fence, language, content, line } = block;
  const hasMeaning = /(?:^|\s)(?:run|expect|by=\S+)(?:\s|$)/.test(block.info);
  if (!shells.test(language)) return unchanged(hasMeaning ? { ...block, info: '' } : block);
  notes.push({ line, message: `scrut does not run this \`${language}\` block, so it is skipped` });
  const isTranscript = content.find((text) => text.trim() !== '')?.startsWith('$ ') === true;
  const words = `${isTranscript ? 'console' : 'bash'} skip="not run by scrut" ${unknownRisk}`;
  return { lines: [fence + words, ...content, fence], steps: 1 };
}

function unchanged({ fence, language, info, content }: Block): Converted {
  return { lines: [`${fence}${language}${info}`, ...content, fence], steps: 0 };
}

function convert(block: Block, placeholders: Placeholders, notes: ImportNote[]): Converted {
  const { language, content, info, line } = block;
  const first = content.find((line) => line.trim() !== '' && !line.startsWith('#')) ?? '';
  if (scrut.test(language)) {
    if (info.trim() !== '') notes.push({ line, message: `\`${info.trim()}\` has no counterpart` });
    notes.push(...harnessNotes(content, line + 1));
    return fromScrut(block, notes);
  }
  // To runme, a prompt is decoration, and every line is a command.
  if (shells.test(language) && areRunmeWords(info))
    return fromRunme({ ...block, content: content.map((text) => text.replace(/^\$ /, '')) }, notes);
  if (interpreted.test(language) && areRunmeWords(info))
    notes.push({ line, message: `a \`${language}\` block does not run in a runbook` });
  if (!shells.test(language) && !(language === '' && first.startsWith('$ ')))
    return unchanged(block);
  for (const message of readRunmeWords(info).lost) notes.push({ line, message });
  const steps = fromProse({ content, line, risk: statedRisk(info) }, placeholders, notes);
  if (steps !== undefined)
    return { lines: steps.flatMap((each) => ['', ...each]).slice(1), steps: steps.length };
  notes.push({
    line,
    message: 'this block does not look like complete commands, so it is not a step',
  });
  return unchanged({ ...block, language: 'text', info: '' });
}

/** One block for each command, so that each has its own exit code. */
function fromScrut({ content, line }: Block, notes: ImportNote[]): Converted {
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
      const expected = readExpectedLine(text);
      current.output.push(expected.text);
      if (expected.note !== undefined)
        notes.push({ line: line + 1 + index, message: expected.note });
    }
  }
  const lines = exchanges.flatMap((exchange: Exchange, index) => [
    ...(index === 0 ? [] : ['']),
    ...step({ ...exchange, output: trimEnd(exchange.output) }),
  ]);
  return { lines, steps: exchanges.length };
}

function fromRunme({ fence, info, content, line }: Block, notes: ImportNote[]): Converted {
  const { words, lost } = readRunmeWords(info);
  for (const message of lost) notes.push({ line, message });
  return {
    lines: [
      `${fence}${['bash', ...words, statedRisk(info) ?? unknownRisk].join(' ')}`,
      ...content,
      fence,
    ],
    steps: 1,
  };
}

function trimEnd(lines: readonly string[]): readonly string[] {
  return lines.slice(0, lines.findLastIndex((line) => line !== '') + 1);
}

function statedRisk(info: string): string | undefined {
  return /(?:^|\s)(risk=(?:read-only|mutating|destructive))(?:\s|$)/.exec(info)?.[1];
}
