// Answers questions with jq in WebAssembly: in the runner's worker thread, or in a browser.
import createJq from 'jq-wasm/dist/build/jq.js';
import type { JqAnswer, JqQuestion } from './jq-question.ts';

// jq-wasm reads its input byte by byte with `slice(1)`, which copies the rest each time. A megabyte would take minutes.
class Bytes extends Uint8Array {
  override slice(start?: number, end?: number): Uint8Array<ArrayBuffer> {
    return this.subarray(start, end) as Uint8Array<ArrayBuffer>;
  }
}
const encode = TextEncoder.prototype.encode;
TextEncoder.prototype.encode = function (text?: string) {
  return new Bytes(encode.call(this, text).buffer as ArrayBuffer);
};

interface Jq {
  /** Throws jq's message for an invalid program, and a `RuntimeError` if jq crashes. */
  readonly raw: (json: string, program: string, flags: readonly string[]) => string;
}

/**
 * jq-wasm puts the arguments of every call on jq's stack of 64 KiB and never removes them. After some hundred calls
 * they would overwrite jq's data, so each instance is replaced after using a part of the stack.
 */
const argumentBytesMax = 16 * 1024;

let current: { readonly jq: Jq; used: number } | undefined;

async function raw(json: string, program: string, flags: readonly string[]): Promise<string> {
  const bytes = 256 + new TextEncoder().encode(program).length;
  if (current !== undefined && current.used + bytes > argumentBytesMax) current = undefined;
  current ??= { jq: (await createJq()) as Jq, used: 0 };
  current.used += bytes;
  return current.jq.raw(json, program, flags);
}

/** Number of results other than `true` that are returned; further ones are only counted. */
const keptValues = 3;

/** Valid filters, cached because each attempt of a step uses them again. */
const accepted = new Set<string>();

async function answer({ filter, json }: JqQuestion): Promise<JqAnswer> {
  const length = new TextEncoder().encode(filter).length;
  if (length > argumentBytesMax)
    return { kind: 'no-filter', reason: `${length} bytes are more than ${argumentBytesMax}` };
  const problem = accepted.has(filter) ? undefined : await compileProblem(filter);
  if (problem !== undefined) return { kind: 'no-filter', reason: problem };
  accepted.add(filter);
  if (json === undefined) return { kind: 'filter' };
  // jq-wasm drops errors that occur after a result, so the program catches them itself.
  const program = `try reduce (
${filter}

) as $it ({ yielded: 0, others: [] };
  .yielded += 1 | if $it == true then . elif (.others | length) < ${keptValues} then .others += [$it | tojson] else . end)
catch { error: (if type == "string" then . else tojson end) }`;
  const text = await raw(json, program, ['-c', '--']);
  // A filter that calls `halt` returns nothing.
  if (text === '') return { kind: 'error', reason: 'the filter ended jq' };
  const result = JSON.parse(text) as
    | { readonly error: string }
    | { readonly yielded: number; readonly others: readonly string[] };
  return 'error' in result
    ? { kind: 'error', reason: result.error }
    : { kind: 'result', yielded: result.yielded, others: result.others };
}

/** Without input, jq only compiles the filter. */
async function compileProblem(filter: string): Promise<string | undefined> {
  try {
    await raw('', filter, ['-c', '--']);
    return undefined;
  } catch (error) {
    if (error instanceof WebAssembly.RuntimeError) throw error;
    const text = say(error);
    const line = /jq: error: (.*)/.exec(text)?.[1] ?? text;
    return line.replace(/ \(Unix shell quoting issues\?\)/, '').replace(/ at <top-level>.*$/, '');
  }
}

function say(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** Resolves with the reason why jq cannot be used, if there is one. */
export const started = raw('', '.', []).then(() => undefined, say);

export async function answerSafely(question: JqQuestion): Promise<JqAnswer> {
  const reason = await started;
  if (reason !== undefined) return { kind: 'unavailable', reason };
  try {
    return await answer(question);
  } catch (error) {
    // `halt_error` is a normal error. Running out of memory or stack breaks this jq instance.
    return error instanceof WebAssembly.RuntimeError
      ? { kind: 'crash', reason: 'out of memory' }
      : { kind: 'error', reason: say(error) };
  }
}
