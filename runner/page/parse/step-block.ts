// Which fences are steps, and in which language, by their info string.

import { attributeNames, type BlockKind } from './attribute-table.ts';
import type { Fence } from './fence.ts';
import { looksLikeShell } from './language.ts';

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
  readonly language: string;
}

/** Undefined for a block that is not executable. */
export function kindOf(fence: Fence): Block | undefined {
  const { language, info } = fence;
  if (/^(?:bash|sh|shell)$/i.test(language)) return { kind: 'shell', language: 'shell' };
  if (language === 'console') return { kind: 'console', language: 'shell' };
  if (language === 'text' && /(?:^|\s)by=/.test(info)) return { kind: 'shell', language: 'text' };
  const words = info.split(/\s+/);
  const known = builtInLanguages.get(language);
  if (known === 'sql' && words.some(isAttribute)) return { kind: 'code', language: known };
  // Only a step has a risk or is an undo, so either says as much as the word `run`.
  const isMeant =
    words.includes('run') || words.some((word) => word.startsWith('risk=')) || isUndoFence(fence);
  if (!isMeant || words.includes('expect')) return undefined;
  if (known !== undefined) return { kind: 'code', language: known };
  return isFreeName(language) ? { kind: 'code', language } : undefined;
}

function isAttribute(word: string): boolean {
  return attributeNames.some((name) => word.startsWith(`${name}=`));
}

/** Whether a config may add a language or a client of this name. */
export function isFreeName(name: string): boolean {
  return (
    /^[a-z][a-z0-9-]*$/.test(name) &&
    !looksLikeShell(name) &&
    !outputLanguages.has(name) &&
    !builtInLanguages.has(name)
  );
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

/** The languages that need no config, by each name that a fence may have for them. */
export const builtInLanguages: ReadonlyMap<string, string> = new Map([
  ['python', 'python'],
  ['py', 'python'],
  ['js', 'node'],
  ['javascript', 'node'],
  ['node', 'node'],
  ['sql', 'sql'],
  ['pgsql', 'sql'],
  ['postgresql', 'sql'],
]);
