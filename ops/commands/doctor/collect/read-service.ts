// From what systemd and its journal say to the facts of a node's service. The functions are pure.
import {
  type HostBasics,
  type HostFacts,
  type Service,
  viewBasics,
} from '../../../../host/index.ts';
import { unit } from '../findings/traits.ts';

// For example `{"level":"error","message":"node-failed","reason":"…"}`.
const failureEvent = /"message":"node-failed".*"reason":"((?:[^"\\]|\\.)*)"/;
// For example `engram: Cannot read …`, or from the runtime `FATAL ERROR: …`, `# Fatal error in …` and `TypeError: …`.
const plainError = /^(?:engram: |FATAL ERROR: |# (?=Fatal))(.+)|^(\w*Error\b.*)/;

/** Null if the host does not even say whether the service is active. */
export function viewNodeBasics(host: HostBasics): HostFacts | null {
  return viewBasics(host, { unit, findError });
}

export function readNodeService(host: HostBasics): Service | null {
  return viewNodeBasics(host)?.service ?? null;
}

function findError(text: string): string | undefined {
  const plain = plainError.exec(text);
  return failureEvent.exec(text)?.[1] ?? plain?.[1] ?? plain?.[2];
}
