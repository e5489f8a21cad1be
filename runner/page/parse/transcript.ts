// Parses a `console` block: commands after a prompt, each followed by its output.
import type { Expectation } from '../../model/expectation.ts';
import type { SourceSpan } from '../../model/source.ts';
import type { CaptureNote } from './captures.ts';
import type { Report } from './diagnostics.ts';
import type { Fence } from './fence.ts';
import { spanInLine } from './source-text.ts';
import { readTextPattern } from './text-pattern.ts';

export interface TranscriptCommand {
  /** Without the prompts. */
  readonly code: string;
  /** From the first line of the command to the last line of its output. */
  readonly span: SourceSpan;
  /** The first line of the command. */
  readonly codeSpan: SourceSpan;
  readonly output: Extract<Expectation, { kind: 'text' }>;
}

/** A line with the prompt `$ ` starts a command, and following lines with `> ` continue it. */
const prompt = /^\$(?: |$)/;
const continuation = /^>(?: |$)/;

/** `beginCommand` is called before the captures in each command's output are reported. */
export function readTranscript(
  fence: Fence,
  report: Report,
  noteCapture: CaptureNote,
  beginCommand: () => void,
): readonly TranscriptCommand[] {
  const { content } = fence;
  const starts = content.flatMap((line, index) => (prompt.test(line) ? [index] : []));
  reportStart(fence, starts[0], report);
  return starts.map((start, order) => {
    const end = starts[order + 1] ?? content.length;
    let output = start + 1;
    while (output < end && continuation.test(content[output] ?? '')) output++;
    const code = content.slice(start, output).map((line) => line.slice(2));
    const codeSpan = lineSpan(fence, start);
    if (code.join('').trim() === '') {
      report('parse/empty-step', codeSpan, 'Unexpected prompt without a command, expected one');
    }
    beginCommand();
    const expectation = readOutput(fence, { output, end }, report, noteCapture);
    const { endLine, endColumn } = expectation.span;
    return {
      code: code.join('\n'),
      codeSpan,
      span: { ...codeSpan, endLine, endColumn },
      output: expectation,
    };
  });
}

function reportStart(fence: Fence, first: number | undefined, report: Report): void {
  const content = fence.content.findIndex((line) => line.trim() !== '');
  if (content < 0) {
    report(
      'parse/empty-step',
      fence.languageSpan,
      'Unexpected empty transcript, expected a command such as `$ date`',
    );
    return;
  }
  if (first !== undefined && first <= content) return;
  const line = (fence.content[content] ?? '').trimEnd();
  const shown = line.length > 40 ? `${line.slice(0, 39)}…` : line;
  report(
    'parse/transcript',
    lineSpan(fence, content),
    `Unexpected line \`${shown}\`, expected a command that begins with \`$ \``,
    /^[#%>]|^\w+@\S+[#$%]/.test(line) ? 'write every prompt as `$ `' : undefined,
  );
}

function readOutput(
  fence: Fence,
  { output, end }: { readonly output: number; readonly end: number },
  report: Report,
  noteCapture: CaptureNote,
): TranscriptCommand['output'] {
  let last = end;
  while (last > output && (fence.content[last - 1] ?? '').trim() === '') last--;
  const lines = fence.content.slice(output, last);
  const part: Fence = {
    ...fence,
    line: fence.line + output,
    content: lines,
    columns: fence.columns.slice(output, last),
  };
  const from = lineSpan(fence, lines.length > 0 ? output : output - 1);
  const to = lineSpan(fence, lines.length > 0 ? last - 1 : output - 1);
  const span = { ...from, endLine: to.endLine, endColumn: to.endColumn };
  const pattern = readTextPattern(part, report, noteCapture, transcriptEscape);
  // Without output in the transcript, the command is expected to print nothing.
  return { kind: 'text', stream: 'stdout', lines: pattern, span, source: lines.join('\n') };
}

/** Escapes output that looks like a prompt. */
const transcriptEscape = /^\\+(?=[$>](?: |$))/;

function lineSpan(fence: Fence, index: number): SourceSpan {
  const text = fence.content[index] ?? '';
  return spanInLine(fence.line + 1 + index, fence.columns[index] ?? 1, text.trimEnd().length);
}
