// A GET request whose every outcome is a value.
import type * as z from 'zod';
import { describeAnswer } from '../../../client/answers/foreign.ts';
import { type Call, call, type HttpResponse, NoAnswer } from '../../../client/http.ts';
import type { Unchecked } from '../facts.ts';
import { refusal } from './answers.ts';
import { parseJson } from './json.ts';

/** With less time than this, it was the look that was late, and not the node. */
const fairTimeoutMs = 1_000;

export type Reply = { readonly answer: HttpResponse | NoAnswer; readonly timeoutMs: number };

export async function get(request: Call): Promise<Reply> {
  const answer = await call(request).catch((error: unknown) => {
    if (error instanceof NoAnswer) return error;
    throw error;
  });
  return { answer, timeoutMs: request.timeoutMs };
}

/** Returns null if there is no answer, or if it is not as expected. */
export function accept<Schema extends z.ZodType<object>>(
  schema: Schema,
  { answer }: Reply,
): z.infer<Schema> | null {
  return answer instanceof NoAnswer ? null : parseJson(schema, answer.text);
}

/** Describes a reply that is not the expected one, in one line. */
export function said({ answer }: Reply): string {
  if (answer instanceof NoAnswer) return answer.message.trim();
  const message = parseJson(refusal, answer.text)?.error.message;
  return `answered ${message === undefined ? describeAnswer(answer, 'other fields') : `${answer.status}: ${message}`}`;
}

/** Returns the gap that such a reply leaves. */
export function explainGap(what: string, reply: Reply): Omit<Unchecked, 'node'> {
  const { answer, timeoutMs } = reply;
  const isUnanswered =
    answer instanceof NoAnswer
      ? answer.kind === 'timeout' && timeoutMs >= fairTimeoutMs
      : answer.status === 408 || answer.status === 429 || answer.status >= 500;
  return { what, why: said(reply), ...(isUnanswered && { kind: 'unanswered' }) };
}
