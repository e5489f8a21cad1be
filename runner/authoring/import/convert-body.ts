// Goes through the body of a page in the order of reading, and writes its commands as steps.
import type { Code, Nodes, Parents } from 'mdast';
import { visit } from 'unist-util-visit';
import { outputLanguages } from '../../page/parse/step-block.ts';
import {
  asExample,
  convertBlock,
  hasCommands,
  isPossibleChange,
  isShell,
  leaveOut,
  mayHaveCommands,
  scrut,
  sessions,
} from './blocks.ts';
import { type Line, parseBody, rangeOf, replaceLine } from './lines.ts';
import type { Block, Converted, ImportNote } from './page.ts';
import type { Placeholders } from './placeholders.ts';
import { isTranscript } from './prompts.ts';
import { leaveToPerson, restrainHidden } from './restraint.ts';
import { areRunmeWords } from './runme-words.ts';

export interface BodyOptions {
  readonly placeholders: Placeholders;
  readonly notes: ImportNote[];
  readonly isForAlert: boolean;
}

export interface ConvertedBody {
  readonly lines: readonly Line[];
  readonly steps: number;
  /** The page is no test of scrut or runme. Those take their variables from the environment. */
  readonly isForPeople: boolean;
}

export function convertBody(body: readonly Line[], options: BodyOptions): ConvertedBody {
  const tree = parseBody(body);
  const blocks: Block[] = [];
  visit(tree, 'code', (node) => void blocks.push(readBlock(node, body)));
  const isScrut = blocks.some(({ language }) => scrut.test(language));
  const isForPeople = !isScrut && !blocks.some(({ info }) => areRunmeWords(info));
  const writer = new BodyWriter(body, options, isScrut, blocks.findLast(isPossibleChange));
  writer.readChildren(tree);
  return { lines: writer.finish(), steps: writer.steps, isForPeople };
}

/** Matches the marks of quotes and lists before a fence, the fence, its language, and the rest of the line. */
const opening = /^(.*?)(`{3,}|~{3,})[ \t]*(?:\{ *\.)?([^\s{`:[]*)(.*)$/;

function readBlock(node: Code, body: readonly Line[]): Block {
  const first = body[rangeOf(node).start];
  // An indented block has no opening line.
  const text = node.data?.fences === undefined ? '' : (first?.text ?? '');
  const [, , fence = '', language = '', info = ''] = opening.exec(text) ?? [];
  const content = node.value === '' ? [] : node.value.split('\n');
  return { fence, language: language.toLowerCase(), info, content, line: first?.origin ?? 1 };
}

class BodyWriter {
  steps = 0;
  readonly #body: readonly Line[];
  readonly #options: BodyOptions;
  readonly #isScrut: boolean;
  readonly #lastChange: Block | undefined;
  readonly #shells = { open: 0 };
  readonly #written: (readonly Line[])[] = [];
  /** The index of the first line that has not been written yet. */
  #next = 0;
  /** The block before this one in its section, if that became a step without a sample. */
  #unsampled: Block | undefined;

  constructor(body: readonly Line[], options: BodyOptions, isScrut: boolean, lastChange?: Block) {
    this.#body = body;
    this.#options = options;
    this.#isScrut = isScrut;
    this.#lastChange = lastChange;
  }

  readChildren({ children }: Parents): void {
    for (const [index, node] of children.entries()) {
      if (node.type === 'heading') this.#unsampled = undefined;
      else if ('children' in node) this.readChildren(node);
      // A block that has become a sample is already written.
      else if (node.type === 'code' && rangeOf(node).start >= this.#next)
        this.#readCode(node, children[index - 1], children.slice(index + 1, index + 3));
    }
  }

  finish(): readonly Line[] {
    return [...this.#written, this.#body.slice(this.#next)].flat();
  }

  #readCode(node: Code, above: Nodes | undefined, below: readonly Nodes[]): void {
    const first = this.#body[rangeOf(node).start] as Line;
    const block = readBlock(node, this.#body);
    const sample = this.#findSample(block, below);
    const converted = this.#convert(block, first, above, sample);
    this.#unsampled = converted?.lacksSample ? block : undefined;
    if (converted === undefined) return;
    this.steps += converted.steps;
    const marks = opening.exec(first.text)?.[1] ?? '';
    const { start, end } = rangeOf(node);
    this.#replace(start, end, replaceLine(first, indentBlock(converted.lines, marks)));
    if (sample === undefined || !converted.hasTakenSample) return;
    const [next = sample] = below;
    this.#replace(rangeOf(next === sample ? node : next).end, rangeOf(sample).end, []);
    if (next !== sample)
      this.#options.notes.push({
        line: block.line,
        message: 'the output was moved up to this step: correct the sentence below it',
      });
  }

  /** Returns undefined if the block stays as it is. */
  #convert(block: Block, first: Line, above?: Nodes, sample?: Code): Converted | undefined {
    if (this.#isScrut && !scrut.test(block.language)) return leaveOut(block, this.#options.notes);
    const isAboveChange = block.line < (this.#lastChange?.line ?? 0);
    const mayBeOutput = this.#unsampled && !isCommandBelow(block, this.#unsampled);
    if (mayBeOutput) {
      if (isAboveChange && isShell(block.language) && mayHaveCommands(block))
        return leaveToPerson(block, this.#options.notes);
      this.#suggest(
        block,
        'this block is not compared with the output of the step above: if it should be, put it directly below that step as `text expect`',
      );
      return isShell(block.language) ? asExample(block, 'text') : undefined;
    }
    if (block.language === '' && !hasCommands(block)) {
      this.#suggest(
        block,
        'this block has no language, so it is not a step: make it `bash` if it is',
      );
      return undefined;
    }
    return convertBlock(block, {
      ...this.#options,
      isAboveChange,
      shells: this.#shells,
      captions: listCodeSpans(above),
      restraint: restrainHidden(first),
      sample: sample && readBlock(sample, this.#body),
    });
  }

  /** Returns the block of output directly below, or the one after a paragraph if its language is `output`. */
  #findSample(commands: Block, [next, afterNext]: readonly Nodes[]): Code | undefined {
    const isApart = next?.type === 'paragraph' && !this.#options.isForAlert;
    const node = isApart ? afterNext : next;
    if (node?.type !== 'code' || node.value.trim() === '') return undefined;
    const block = readBlock(node, this.#body);
    if (isApart) return block.language === 'output' ? node : undefined;
    const showsOutput = outputLanguages.has(block.language) || sessions.test(block.language);
    return showsOutput && !isCommandBelow(block, commands) ? node : undefined;
  }

  #suggest({ line }: Block, message: string): void {
    this.#options.notes.push({ line, message, isSuggestion: true });
  }

  #replace(start: number, end: number, lines: readonly Line[]): void {
    this.#written.push(this.#body.slice(this.#next, start), lines);
    this.#next = end;
  }
}

/** Whether a block below some commands is more of them, or their expectation. */
function isCommandBelow(block: Block, commands: Block): boolean {
  if (/\bexpect\b/.test(block.info)) return true;
  // A session without prompts shows output, unless the commands above it are written in the same way.
  return isBareSession(block) ? isBareSession(commands) : hasCommands(block);
}

function isBareSession({ language, content }: Block): boolean {
  return sessions.test(language) && !isTranscript(content);
}

function listCodeSpans(node: Nodes | undefined): readonly string[] {
  const spans: string[] = [];
  if (node?.type === 'paragraph') visit(node, 'inlineCode', ({ value }) => void spans.push(value));
  return spans;
}

/** `marks` stand before the first line. The others keep the marks of quotes, and have blanks for that of a list. */
function indentBlock(texts: readonly string[], marks: string): readonly string[] {
  const indent = marks.replaceAll(/[^\s>]/g, ' ');
  return texts.map((text, index) => {
    if (index === 0) return marks + text;
    return text === '' ? indent.trimEnd() : indent + text;
  });
}
