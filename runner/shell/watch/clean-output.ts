// Removes the traces of the checks from what bash has printed.
import type { Observation } from '../../model/observation.ts';
import { stopWord } from './subshell-checks.ts';

/** Matches `bash: line 12: __rb_empty: __rb_stopped/0: division by 0 …`, in any language. */
const stopMessage = new RegExp(`(?:bash|main|environment): .*${stopWord}/0.*\\n`, 'g');

/** Bash quotes code under `set -x`, for a syntax error and for a killed job. These match `writeCall` and `writeGuard`. */
const call = String.raw`\{ "\$\{__rb_check:-eval\}" .*?\} 2> ?/dev/null`;
const quotedChecks = new RegExp(`; ${call}|${call}; |\\$\\{__rb_check:.*? _\\)\\}{3}`, 'g');

export function withoutChecks(observation: Observation): Observation {
  const { stdout, stderr, failed } = observation;
  return {
    ...observation,
    stdout: failed === undefined ? stdout : remove(stopMessage, stdout),
    stderr: remove(quotedChecks, remove(stopMessage, stderr)),
  };
}

function remove(pattern: RegExp, bytes: Uint8Array): Uint8Array {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  if (!buffer.includes('__rb_')) return bytes;
  return Buffer.from(buffer.toString('latin1').replaceAll(pattern, ''), 'latin1');
}
