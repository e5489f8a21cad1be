// A request for approval, and its answer. Both lie where other accounts can read them, so they are encrypted with a code
// that only those learn who are asked to approve.
import { randomBytes } from 'node:crypto';
import * as z from 'zod';
import { UserError } from '../../../errors.ts';

const choiceSchema = z.object({
  label: z.string(),
  action: z.string(),
  isSuggested: z.boolean(),
  fields: z
    .array(z.object({ name: z.string(), isSecret: z.boolean(), suggestion: z.string().optional() }))
    .readonly(),
});

export const requestSchema = z.object({
  /** Who waits, as in `alice` or `assistant of alice`. */
  who: z.string(),
  /** An assistant leads the run, and has to be told that it may go on. */
  isAssistant: z.boolean().optional(),
  /** The person who has agreed already, and so cannot be the second one. Absent: anybody may approve. */
  first: z.string().optional(),
  page: z.string(),
  title: z.string(),
  step: z.string(),
  /** By which the policy treats the step, with its cause. */
  class: z.string(),
  target: z.string(),
  code: z.string(),
  /** The person does the step, and the approval says that it is done. */
  byHand: z.boolean().optional(),
  /** The step is a question, and the approval is its answer. */
  choices: z.array(choiceSchema).readonly().optional(),
  /** Parameters of the page and the variables that the step uses, without secrets. */
  values: z.record(z.string(), z.string()),
  directory: z.string().optional(),
  place: z.record(z.string(), z.string()).optional(),
  above: z.array(z.string()).readonly(),
  warnings: z.array(z.string()).readonly(),
  /** The page's callout above the step. */
  warning: z.string().optional(),
  /** The commands that take the change back, or else a sentence about their lack. */
  undo: z.object({ code: z.string().optional(), lack: z.string().optional() }).optional(),
  /** The lines that tell what has led to the step. */
  recap: z.array(z.string()).readonly().default([]),
  /** What holds the step back. An approval only counts if it overrides all of that. */
  cautions: z.array(z.string()).readonly().default([]),
});

/** It has no `who`, so a run of a release without refusals passes over it, and does not take it for an approval. */
const refusalSchema = z.object({ refusedBy: z.string(), reason: z.string() });

const approvalSchema = z.object({
  who: z.string(),
  /** The cautions despite which the person has chosen to go on. */
  overridden: z.array(z.string()).readonly().optional(),
  filled: z.object({ choice: z.int(), values: z.record(z.string(), z.string()) }).optional(),
});

export const answerSchema = z.union([refusalSchema, approvalSchema]);

export type Answer = z.infer<typeof answerSchema>;
export type ApprovalAnswer = z.infer<typeof approvalSchema>;
export type ApprovalRequest = z.infer<typeof requestSchema>;

/** What a colleague has to name, as in `production.3f9c0a71d2b84e56`. */
export interface RequestId {
  readonly target: string;
  readonly code: string;
}

export function createRequestId(target: string): RequestId {
  return { target, code: randomBytes(8).toString('hex') };
}

export function formatRequestId({ target, code }: RequestId): string {
  return `${target}.${code}`;
}

export function parseRequestId(text: string): RequestId {
  const [, target, code] = /^(.+)\.([\da-f]{16})$/.exec(text) ?? [];
  if (target !== undefined && code !== undefined) return { target, code };
  throw new UserError(
    `Unexpected request \`${text}\`, expected one such as \`production.3f9c0a71d2b84e56\``,
    'copy the whole command that the waiting run shows',
  );
}
