// Calls kubectl with the operator's own context. A restore needs rights that the role of the operator's pod lacks.
import { Failure } from '../../../cli/failure.ts';
import { type ProcessResult, runProgram } from '../../../cli/run-program.ts';

type Call = { readonly input?: string; readonly timeoutMs?: number };

/** Longer than every `--timeout` that the restore passes to kubectl. */
const defaultMs = 11 * 60_000;

export function tryKubectl(words: readonly string[], call: Call = {}): Promise<ProcessResult> {
  return runProgram(['kubectl', ...words], process.env, call.timeoutMs ?? defaultMs, call.input);
}

/** Returns the output, or throws what kubectl has said. */
export async function kubectl(words: readonly string[], call: Call = {}): Promise<string> {
  const result = await tryKubectl(words, call);
  if (result.code === 0) return result.out;
  throw new Failure('check-failed', `\`kubectl ${words.slice(0, 2).join(' ')}\` has failed`, {
    details: listErrors(result),
  });
}

export async function readObject(words: readonly string[]): Promise<unknown> {
  const text = await kubectl(['get', ...words, '--ignore-not-found', '--output', 'json']);
  return text.trim() === '' ? undefined : JSON.parse(text);
}

export async function applyObjects(items: readonly object[]): Promise<void> {
  const input = JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
  await kubectl(['apply', '--filename', '-'], { input });
}

/** Runs `engram-ops` in the operator's pod, from where the nodes can be reached. */
export function tryInOperatorPod(pod: string, words: readonly string[]): Promise<ProcessResult> {
  const { ENGRAM_CLUSTER_ID: id } = process.env;
  const pin = id ? [`ENGRAM_CLUSTER_ID=${id}`] : [];
  return tryKubectl(['exec', '--quiet', pod, '--', 'env', ...pin, 'engram-ops', ...words]);
}

export function listErrors({ err }: ProcessResult): readonly string[] {
  return err
    .split('\n')
    .filter((line) => line.trim() !== '' && !line.startsWith('command terminated with'));
}
