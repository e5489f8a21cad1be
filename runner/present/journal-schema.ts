// Parses a journal, whose last line may be incomplete.
import * as z from 'zod';
import type { JournalEntry } from './journal-entry.ts';

const at = z.iso.datetime();
const witness = {
  who: z.string(),
  host: z.string(),
  pid: z.int().min(1),
  processStartedAt: z.string(),
  targetDigest: z.string().exactOptional(),
};
const sha256 = z.string().regex(/^[0-9a-f]{64}$/);
const linked = z.record(z.string(), sha256).exactOptional();
const name = z.string().regex(/^[A-Za-z_]\w*$/);
const line = z.int().min(1);
const place = {
  step: z.string(),
  page: z.string().exactOptional(),
  each: z.record(name, z.string()).exactOptional(),
  routed: z.literal(true).exactOptional(),
  change: z
    .object({
      at: z.int(),
      values: z.record(name, z.string().nullable()),
      lost: z.array(name).exactOptional(),
    })
    .exactOptional(),
  undoes: z.int().exactOptional(),
};
const row = z
  .object({ index: z.int().min(0), line, when: z.string(), action: z.string() })
  .exactOptional();

const entrySchema: z.ZodType<JournalEntry> = z.discriminatedUnion('kind', [
  z.object({
    at,
    kind: z.literal('started'),
    schema: z.literal(1),
    ...witness,
    page: z.string(),
    title: z.string(),
    sha256,
    linked,
    target: z.string(),
    practice: z.boolean(),
    rollback: z.boolean().exactOptional(),
    steps: z.record(z.string(), z.string()),
  }),
  z.object({
    at,
    kind: z.literal('resumed'),
    ...witness,
    undo: z.literal(true).exactOptional(),
    step: z.string(),
    sha256,
    linked,
  }),
  z.object({
    at,
    kind: z.literal('variable'),
    name,
    value: z.string().exactOptional(),
    source: z.enum(['parameter', 'capture', 'operator']),
    scope: z.enum(['restored', 'removed']).exactOptional(),
  }),
  z.object({
    at,
    kind: z.literal('decided'),
    ...place,
    row,
    line,
    choice: z.enum(['run', 'retry', 'skip', 'leave', 'quit']),
    request: z.enum(['undo', 'reenter']).exactOptional(),
    checkpoint: z
      .array(
        z.object({
          path: z.array(z.union([z.string(), z.int().min(0)])),
          value: z.unknown().exactOptional(),
        }),
      )
      .exactOptional(),
    reason: z.string().exactOptional(),
  }),
  z.object({
    at,
    kind: z.literal('finished'),
    ...place,
    row,
    byHand: z.literal(true).exactOptional(),
    line,
    title: z.string(),
    risk: z.string(),
    class: z.string().exactOptional(),
    code: z.string(),
    outcome: z.enum(['pass', 'fail', 'error', 'skip']),
    reason: z.string().exactOptional(),
    durationMs: z.number().min(0),
    stdout: z.string(),
    stderr: z.string(),
    shell: z
      .object({
        variables: z.record(name, z.string().nullable()),
        functions: z.array(z.string()),
        directory: z.string().exactOptional(),
      })
      .exactOptional(),
    environment: z.record(z.string(), z.string()).exactOptional(),
  }),
  z.object({
    at,
    kind: z.literal('ended'),
    how: z.enum(['completed', 'quit', 'interrupted']),
    early: z
      .object({ kind: z.enum(['fail', 'escalation']), step: z.string(), reason: z.string() })
      .exactOptional(),
  }),
]);

export type ReadJournal =
  | { readonly kind: 'journal'; readonly entries: readonly JournalEntry[] }
  /** `line` starts at 1. */
  | { readonly kind: 'damaged'; readonly line: number; readonly reason: string };

/** Whether the text ends in the middle of an entry. An entry that only lacks its line end, as after a paste, is whole. */
export function isCutOff(text: string): boolean {
  const rest = text.slice(text.lastIndexOf('\n') + 1);
  return rest.trim() !== '' && parse(rest) === undefined;
}

/** An incomplete last line is ignored: the process died while writing it. */
export function readJournal(text: string): ReadJournal {
  const whole = isCutOff(text) ? text.slice(0, text.lastIndexOf('\n') + 1) : text;
  const content = whole.replace(/^\uFEFF/, '').trimEnd();
  const lines = content === '' ? [] : content.split('\n');
  const entries: JournalEntry[] = [];
  for (const [index, source] of lines.entries()) {
    const read = entrySchema.safeParse(parse(source));
    if (!read.success) {
      const [issue] = read.error.issues;
      const where = issue?.path.join('.') ?? '';
      const reason = `${where === '' ? '' : `\`${where}\`: `}${issue?.message ?? 'no entry'}`;
      return { kind: 'damaged', line: index + 1, reason };
    }
    entries.push(read.data);
  }
  const [first] = entries;
  if (first?.kind !== 'started') {
    return { kind: 'damaged', line: 1, reason: 'expected an entry of kind `started`' };
  }
  return { kind: 'journal', entries };
}

function parse(source: string): unknown {
  try {
    return JSON.parse(source);
  } catch {
    return undefined;
  }
}
