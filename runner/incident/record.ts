// The format in which a browser stores an incident, and a link or a file carries it. It has the values with which the
// incident began, and a log that only grows, except that a reader can delete the text of a paste.
import * as z from 'zod/mini';

/** Limits for one incident. Longer output is cut, and a larger record is refused. */
export const incidentLimits = { entries: 3000, outputCharacters: 8000, bytes: 4_000_000 };

const line = z.string().check(z.maxLength(4096));
const name = z.string().check(z.regex(/^[A-Za-z]\w{0,99}$/));
const values = z.record(name, z.string());
const time = z.iso.datetime({ offset: true });
const common = { at: time };
const placed = { ...common, file: line, step: line };

/** A doubt is the reason why the reader was asked about a paste. */
const doubtSchema = z.discriminatedUnion('kind', [
  /** Any text would have given this result, so it may not be the output of this command at all. */
  z.object({ kind: z.literal('unrecognized') }),
  /** The paste ends in the value `found`, which may be incomplete, or it has the line `found`, which reads like an error. */
  z.object({ kind: z.enum(['cut', 'error']), found: z.string() }),
  /** The line that has decided does not name the value that the command has asked about. */
  z.object({ kind: z.literal('unnamed'), name, expected: z.string() }),
  /** The paste is about another value. With `other-subject`, later commands would act on that one. */
  z.object({
    kind: z.enum(['other-value', 'other-subject']),
    name,
    found: z.string(),
    expected: z.string(),
  }),
]);

const entrySchema = z.discriminatedUnion('kind', [
  /** A value was typed into a field of the page `file`. An empty one removes the value. */
  z.object({
    ...common,
    kind: z.literal('value'),
    file: line,
    name,
    value: z.string(),
    isLinked: z.optional(z.boolean()),
  }),
  z.object({ ...placed, kind: z.literal('copy'), command: z.optional(z.string()) }),
  z.object({ ...placed, kind: z.literal('jump') }),
  z.object({
    ...placed,
    kind: z.literal('result'),
    /** Without it, the page is that of the next step. A runner leaves it out, because it may know the pages by other paths. */
    file: z.optional(line),
    outcome: z.enum(['pass', 'fail', 'skip', 'unjudged']),
    /** With `reuse`, the result comes from the step before, which ran the same command. */
    source: z.enum(['paste', 'click', 'reuse', 'runner']),
    /** The condition of the row, which outlasts edits of other rows. */
    row: z.optional(line),
    captured: z.optional(values),
    command: z.optional(z.string()),
    output: z.optional(z.string()),
    doubt: z.optional(doubtSchema),
  }),
  /** `back` withdraws the last result. All that precedes `import` came from someone else. */
  z.object({ ...common, kind: z.enum(['back', 'import', 'close', 'resume']) }),
]);

const incidentSchema = z.object({
  format: z.literal(1),
  startedAt: time,
  /** A runner's link has none, and means the page that it opens. */
  file: z.optional(line),
  alert: z.optional(z.string().check(z.maxLength(200))),
  labels: z.record(line, z.string()),
  values,
  entries: z.array(entrySchema).check(z.maxLength(incidentLimits.entries)),
});

export type SharedIncident = z.infer<typeof incidentSchema>;
export type Incident = SharedIncident & { readonly file: string };
export type Doubt = z.infer<typeof doubtSchema>;
export type Entry = z.infer<typeof entrySchema>;
export type EntryOf<Kind> = Extract<Entry, { kind: Kind }>;

/**
 * Reads a stored incident, or throws an error whose message is for the reader. Its values are checked later, where a
 * command would use them.
 */
export function parseIncident(text: string): SharedIncident {
  let data: unknown;
  try {
    data = JSON.parse(text);
  } catch (cause) {
    throw new Error('It is incomplete, or is not a saved incident.', { cause });
  }
  const parsed = incidentSchema.safeParse(data);
  if (parsed.success) return parsed.data;
  const [issue] = parsed.error.issues;
  const path = issue?.path.join('.').slice(0, 80) ?? '';
  if (path === 'entries' && issue?.code === 'too_big')
    throw new Error(`It has more than ${incidentLimits.entries} entries.`);
  throw new Error(
    path === 'format' || path === ''
      ? 'It is not an incident in format 1.'
      : `Its field \`${path}\` is not valid.`,
  );
}

/** Removes what a reader has pasted from an entry. A question about it stays, without its quote. */
export function omitPaste(entry: EntryOf<'result'>): EntryOf<'result'> {
  return { ...entry, output: undefined, doubt: entry.doubt && { kind: 'unrecognized' } };
}

/** Cuts long output, and says in its last line how much is missing. */
export function shortenOutput(text: string, most = incidentLimits.outputCharacters): string {
  return text.length <= most
    ? text
    : `${text.slice(0, most)}\n[${text.length - most} more characters]`;
}
