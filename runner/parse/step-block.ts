// Which fences are steps, and in which language, by their info string.
import type { StepLanguage } from '../model/runbook.ts';
import type { BlockKind } from './attribute-table.ts';
import type { Fence } from './fence.ts';

/** An expectation needs no mark of its own: it belongs to the step above it. */
export function isMarkedFence(fence: Fence): boolean {
  return /(?:^|\s)(?:run|expect|by=hand)(?=\s|$)/.test(fence.info) || isUndoFence(fence);
}

/** Where the word `undo` is in the info string, outside quotes; -1 if nowhere. */
export function findUndoWord({ info }: Fence): number {
  return info
    .replaceAll(/"[^"]*"|'[^']*'/g, (text) => '"'.repeat(text.length))
    .search(/(?<=^|\s)undo(?=\s|$)/);
}

export function isUndoFence(fence: Fence): boolean {
  return findUndoWord(fence) >= 0;
}

/** The word `run` is an attribute of other languages only. A blank takes its place, so that columns stay right. */
export function withoutMark(fence: Fence): Fence {
  return { ...fence, info: fence.info.replace(/(?<=^|\s)run(?=\s|$)/, '   ') };
}

export interface Block {
  readonly kind: BlockKind;
  readonly language: StepLanguage;
}

/** Undefined for a block that is not executable. */
export function kindOf({ language, info }: Fence): Block | undefined {
  if (language === 'bash' || language === 'sh') return { kind: 'shell', language: 'shell' };
  if (language === 'console') return { kind: 'console', language: 'shell' };
  if (language === 'text' && /(?:^|\s)by=/.test(info)) return { kind: 'shell', language: 'text' };
  const code = codeLanguages[language];
  return code !== undefined && info.split(/\s+/).includes('run')
    ? { kind: 'code', language: code }
    : undefined;
}

/** Languages of blocks that show output. */
export const outputLanguages: ReadonlySet<string> = new Set([
  '',
  'text',
  'txt',
  'plain',
  'plaintext',
  'output',
  'out',
  'log',
  'json',
]);

const codeLanguages: Readonly<Partial<Record<string, StepLanguage>>> = {
  python: 'python',
  py: 'python',
  js: 'node',
  javascript: 'node',
  node: 'node',
};
