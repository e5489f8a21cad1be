// Converts one fenced block: of scrut, of runme, or written for people.

import { isPlainQuery } from '../../page/check/changes/plain-query.ts';
import { isSiteWord } from '../../page/parse/site-words.ts';
import { builtInLanguages } from '../../page/parse/step-block.ts';
import { readExpectedLine } from './expected-line.ts';
import {
  callsKnownPrograms,
  fromProse,
  isCommandLine,
  mayChange,
  type ProseContext,
} from './from-prose.ts';
import { fromSql } from './from-sql.ts';
import { harnessNotes } from './harness.ts';
import {
  type Block,
  type Converted,
  type Exchange,
  type ImportNote,
  statedRisk,
  step,
  unknownRisk,
} from './page.ts';
import { hasUnknownPrompt, isTranscript } from './prompts.ts';
import { leaveToPerson, restrainScript } from './restraint.ts';
import { areRunmeWords, readRunmeWords } from './runme-words.ts';
import { isScript } from './untyped.ts';

export const scrut = /^(?:scrut|testcase)$/;
export const sessions = /^(?:console|shell-?session|sh-session|terminal)$/;
const scripts = /^(?:sh|bash|shell|zsh|shell-?script)$/;

/** Languages besides shells that runme executes. */
const interpreted = /^(?:js|javascript|ts|typescript|py|python|go|rb|ruby|php|perl|lua|rust)$/;

export function isShell(language: string): boolean {
  return sessions.test(language) || scripts.test(language);
}

/** scrut runs only its own blocks. All others are examples, whatever their language. */
export function leaveOut(block: Block, notes: ImportNote[]): Converted | undefined {
  const { fence, language, content, line } = block;
  const hasMeaning = /(?:^|\s)(?:run|expect|by=\S+)(?:\s|$)/.test(block.info);
  if (!isShell(language)) return hasMeaning ? asExample(block, language) : undefined;
  notes.push({
    line,
    message: `scrut does not run this \`${language}\` block, so it is skipped`,
    unrun: 'step',
  });
  const hasPrompt = content.find((text) => text.trim() !== '')?.startsWith('$ ') === true;
  const words = `${hasPrompt ? 'console' : 'bash'} skip="not run by scrut" ${unknownRisk}`;
  return { lines: [fence + words, ...content, fence], steps: 1 };
}

export function asExample({ fence, content }: Block, language: string): Converted {
  return { lines: [fence + language, ...content, fence], steps: 0 };
}

/** Returns undefined if the block stays as it is. */
export function convertBlock(block: Block, context: ProseContext): Converted | undefined {
  const { language, content, info, line } = block;
  const { notes } = context;
  if (scrut.test(language)) {
    if (info.trim() !== '') notes.push({ line, message: `\`${info.trim()}\` has no counterpart` });
    notes.push(...harnessNotes(content, line + 1));
    return fromScrut(block, notes);
  }
  // To runme, a prompt is decoration, and every line is a command.
  if (isShell(language) && areRunmeWords(info))
    return fromRunme(
      { ...block, content: content.map((text) => text.replace(/^\$ /, '')) },
      context,
    );
  if (builtInLanguages.get(language) === 'sql') return fromSql(block, context);
  if (interpreted.test(language) && areRunmeWords(info))
    notes.push({ line, message: `a \`${language}\` block does not run in a runbook` });
  return hasCommands(block) ? fromShellBlock(block, context) : undefined;
}

/** Whether the block is fenced, and its language, its prompts or its programs say that it is for a shell. */
export function hasCommands({ fence, language, content }: Block): boolean {
  if (language !== '') return isShell(language);
  return fence !== '' && (isTranscript(content) || callsKnownPrograms(content));
}

/** Whether a block for a shell has a prompt, or a line that is a command by itself. Output mostly has neither. */
export function mayHaveCommands({ content }: Block): boolean {
  return isTranscript(content) || hasUnknownPrompt(content) || content.some(isCommandLine);
}

/** Whether the block would become a step that may change something. */
export function isPossibleChange(block: Block): boolean {
  if (builtInLanguages.get(block.language) === 'sql')
    return !isPlainQuery(block.content.join('\n'));
  return hasCommands(block) && mayChange(block);
}

function fromShellBlock(block: Block, context: ProseContext): Converted {
  const { fence, language, info, content, line } = block;
  const { notes, captions } = context;
  const hasPrompts = isTranscript(content);
  if (!hasPrompts && isScript(content.join('\n'), info, captions)) {
    const restraint = context.restraint ?? restrainScript(context.isAboveChange);
    notes.push({ line, message: restraint.note, isSuggestion: true, unrun: 'step' });
    const title = /\b(?:title|file|filename)=(?:"[^"]*"|[\w./~-]+)/.exec(info) ?? [];
    const words = ['bash', ...title, unknownRisk, restraint.word].join(' ');
    return { lines: [fence + words, ...content, fence], steps: 1 };
  }
  // In a session, `# ` may be the prompt of root, and the lines below it are then output.
  const isUnclear = sessions.test(language) && !hasPrompts && hasUnknownPrompt(content);
  const converted = isUnclear ? undefined : fromProse(block, context);
  if (converted !== undefined) {
    for (const message of readRunmeWords(withoutSiteWords(info)).lost)
      notes.push({ line, message });
    return converted;
  }
  if (context.isAboveChange && mayHaveCommands(block)) return leaveToPerson(block, notes);
  const message = hasUnknownPrompt(content)
    ? 'this block has an unknown prompt or only comments, so it is not a step: write prompts as `$ `'
    : 'this block does not look like complete commands, so it is not a step: make it `bash` if it is one';
  notes.push({ line, message, isSuggestion: true });
  return asExample(block, 'text');
}

/** Such words only say how the block looks, as `linenums="1"` does. */
function withoutSiteWords(info: string): string {
  return info.replaceAll(/[\w-]+=(?:"[^"]*"|\S*)/g, (word) => (isSiteWord(word) ? '' : word));
}

/** One block for each command, so that each has its own exit code. */
function fromScrut(block: Block, notes: ImportNote[]): Converted {
  const { content, line } = block;
  const start = content.findIndex((text) => text.startsWith('$ '));
  const settings = [...content.slice(0, Math.max(start, 0)).entries()].filter(([, text]) =>
    text.startsWith('%'),
  );
  for (const [index, text] of settings)
    notes.push({ line: line + 1 + index, message: `\`${text}\` has no counterpart` });
  // In another mode, the lines below the command are no output, but a schema or the like.
  if (settings.some(([, text]) => /^% *mode:(?! *output\b)/.test(text)))
    return asExample(block, 'text');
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
    else current.output.push(convertExpected(text, line + 1 + index, notes));
  }
  const lines = exchanges.flatMap((exchange: Exchange, index) => [
    ...(index === 0 ? [] : ['']),
    ...step({ ...exchange, output: trimEnd(exchange.output) }),
  ]);
  return { lines, steps: exchanges.length };
}

function convertExpected(written: string, line: number, notes: ImportNote[]): string {
  const { text, note } = readExpectedLine(written);
  if (note !== undefined) notes.push({ line, message: note });
  return text;
}

function fromRunme(block: Block, { notes, restraint }: ProseContext): Converted {
  const { fence, info, content, line } = block;
  const { words, lost } = readRunmeWords(info);
  const isSkipped = words.some((word) => word.startsWith('skip='));
  const added = isSkipped ? undefined : restraint;
  for (const message of [lost, added?.note ?? []].flat()) notes.push({ line, message });
  const all = ['bash', words, added?.word ?? [], statedRisk(info) ?? unknownRisk].flat();
  return { lines: [fence + all.join(' '), ...content, fence], steps: 1, lacksSample: !isSkipped };
}

function trimEnd(lines: readonly string[]): readonly string[] {
  return lines.slice(0, lines.findLastIndex((line) => line !== '') + 1);
}
