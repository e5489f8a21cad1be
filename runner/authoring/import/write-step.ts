// Writes a command that a page shows to people as a step, with its output as a sample or as an example.
import { type Block, literalLine, longerFence, step, transcript } from './page.ts';
import type { Shown } from './prompts.ts';

/** `sample` is the block that has the output, unless that stood below the prompt. */
export function writeCompared(shown: Shown, risk: string, sample?: Block): readonly string[] {
  const exitCode = Number(/^\[(\d+)\]$/.exec(shown.output.at(-1) ?? '')?.[1] ?? 0);
  const written = exitCode === 0 ? shown.output : shown.output.slice(0, -1);
  const output = written.map((text) => (text.trim() === '...' ? '...' : literalLine(text)));
  const code = [...shown.comments, ...shown.code];
  if (sample?.language === 'json' && isPlainJson(written.join('\n')))
    return step({ code, output: written, exitCode }, risk, 'json');
  // A transcript is compared with all that a terminal shows, but it has one command after each prompt.
  const isOneCommand = shown.code.slice(0, -1).every((text) => text.endsWith('\\'));
  if (sample !== undefined && !isOneCommand) return step({ code, output, exitCode }, risk);
  // A transcript has no place for comments, so they stand above it.
  const comments = shown.comments.flatMap((text) => [writeCodeSpan(text), '']);
  return [...comments, ...transcript({ code: shown.code, output, exitCode }, risk)];
}

export function writeUncompared(shown: Shown, words: readonly string[]): readonly string[] {
  const { comments, code, output } = shown;
  const fence = longerFence([...code, ...output]);
  const lines = [`${fence}bash ${words.join(' ')}`, ...comments, ...code, fence];
  if (output.length === 0) return lines;
  return [...lines, '', 'Example output:', '', `${fence}text`, ...output, fence];
}

/** Whether the text is one JSON document, of which no part looks like a placeholder. */
function isPlainJson(text: string): boolean {
  try {
    JSON.parse(text);
    return !text.includes('<');
  } catch {
    return false;
  }
}

function writeCodeSpan(text: string): string {
  return text.includes('`') ? `\`\` ${text} \`\`` : `\`${text}\``;
}
