// The schema of the output of `runbook check --json`.
import * as z from 'zod';
import type { Inferred } from '../../model/schemas/inferred.ts';

const counter = z.int().min(0);
const place = z.int().min(1);

const diagnostic = z.object({
  code: z
    .string()
    .regex(/^(parse|check|plan)\/[a-z0-9-]+$/)
    .describe('Stable. The reference has a page for each code.'),
  severity: z
    .enum(['error', 'warning'])
    .describe('error: the page does not run. warning: the page runs.'),
  message: z.string().describe('One sentence that needs no context.'),
  file: z.string().describe('Path as given by the caller.'),
  span: z
    .object({ line: place, column: place, endLine: place, endColumn: place })
    .describe(
      'Lines and columns are numbered from 1. endLine is inclusive, endColumn is exclusive.',
    ),
  hint: z.string().describe('A suggested fix, if there is one.').exactOptional(),
  repositoryPath: z
    .string()
    .describe('Path from the root of the git repository, if the file is in one.')
    .exactOptional(),
  fingerprint: z
    .string()
    .describe('Digest of the text that the finding is about, by which a baseline recognizes it.')
    .exactOptional(),
});

export const checkDocumentSchema = z.object({
  schema: z.literal(1).describe('Increases when a field is removed or changes its meaning.'),
  files: counter.describe('Number of pages and fixtures that were read.'),
  errors: counter,
  warnings: counter,
  diagnostics: z.array(diagnostic).describe('Grouped by file, in page order.'),
});

/** A finding with what a baseline needs to recognize it. */
export type CheckedDiagnostic = Inferred<typeof diagnostic>;
export type CheckDocument = Inferred<typeof checkDocumentSchema>;
