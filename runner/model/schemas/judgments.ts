// The schemas of what the judge concludes about a step or a page, as a report contains it.
import * as z from 'zod';

const place = z.int().min(1);
const time = z.number().min(0);
const span = z
  .object({ line: place, column: place, endLine: place, endColumn: place })
  .describe('Lines and columns are numbered from 1. endLine is inclusive, endColumn is exclusive.');

export const diffLineSchema = z.object({
  kind: z
    .enum(['same', 'missing', 'unexpected', 'note'])
    .describe(
      'missing: only on the page. unexpected: only in the output. note: about the difference.',
    ),
  text: z.string(),
});

export const mismatchSchema = z.object({
  expectation: z.enum([
    'text',
    'absent',
    'regex',
    'jq',
    'json',
    'exit-code',
    'duration',
    'decision',
  ]),
  span: span.describe('Position on the page of the expectation that is no longer true.'),
  message: z.string().describe('One sentence that needs no context.'),
  diff: z.array(diffLineSchema),
});

export const auditedChangeSchema = z.object({
  host: z.string(),
  object: z.string(),
  kind: z
    .enum(['reversal', 'own', 'declared', 'harm'])
    .describe('reversal: it takes back the Cause, or an earlier step.'),
  diff: z.array(z.string()).describe('Shortened. Lines begin with `+ ` or `- `.'),
});

export const screenVerdictSchema = z.object({
  showsCause: z
    .boolean()
    .describe('Whether the first 25 lines show the cause. Absent if nothing was wrong.')
    .exactOptional(),
  linksWrongFix: z.boolean(),
  isFalseAllClear: z.boolean(),
});

export const estimateSchema = z
  .object({
    statedMs: time.describe('`duration:` of the page.'),
    measuredMs: time.describe('Duration of the commands in the steps of the page.'),
    neededMs: time.describe(
      'measuredMs, plus two minutes to read the page and one minute for each step.',
    ),
    off: z
      .enum(['too-short', 'too-long'])
      .describe('Present if statedMs and neededMs differ by more than a factor of three.')
      .exactOptional(),
  })
  .describe(
    'For the main path of a page that passed: the time that the page states, and the time that a person needs.',
  );
