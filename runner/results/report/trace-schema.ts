// The schemas of a trace and of a run's inputs, which reports and records share.
import * as z from 'zod';
import { projectInputs, type RunInputs } from '../../model/run-inputs.ts';
import type { Trace } from '../../model/trace.ts';

const values = z.record(z.string(), z.string());
const bindings = z.record(z.string(), z.string().nullable());
const texts = z.array(z.string());
const ms = z.number().min(0);

const failedCommand = z.object({
  // Records of release 0.3.0 also have the kind `context`.
  kind: z.enum(['early', 'job', 'not-found', 'other']).catch('other'),
  exitCode: z.int(),
  line: z.int(),
});

const output = z.object({
  stdout: z.string().optional(),
  stderr: z.string().optional(),
  exitCode: z.int().optional(),
  line: z.int().optional(),
  failed: z.array(failedCommand).optional(),
  missing: z.object({ exitCode: z.int(), line: z.int() }).optional(),
  pipeCodes: z.array(z.int()).optional(),
  isMasked: z.literal(true).optional(),
});

const visit = z.object({
  file: z.string(),
  id: z.string(),
  command: z.string(),
  checks: z.string(),
  undo: z.string().optional(),
  ms,
  values: values.optional(),
  output: output.optional(),
  row: z.object({ index: z.int().min(0), when: z.string(), action: z.string() }).optional(),
  captured: values.optional(),
  refusal: z.string().optional(),
  noAnswer: z.string().optional(),
  shell: bindings.optional(),
  asked: texts.optional(),
  isAnswered: z.literal(true).optional(),
});

export const traceSchema: z.ZodType<Trace> = z.object({
  values,
  alert: z.object({ labels: bindings, defaults: texts }).optional(),
  names: texts.optional(),
  visits: z.array(visit),
  hasHandedOver: z.literal(true).optional(),
  undos: z.array(z.object({ file: z.string(), id: z.string(), digest: z.string(), ms })).optional(),
  places: z.string().optional(),
});

export const inputsSchema: z.ZodType<RunInputs> = z.object({
  project: z.partialRecord(z.enum(projectInputs), z.string()),
  commands: values,
  given: values,
});
