// A finding about the cluster, and the words that findings share.

import * as shlex from 'shlex';
import { formatLogCommand, type Finding as HostFinding } from '../../../../host/index.ts';
import { type Code, meanings } from '../codes.ts';
import type { NodeFacts } from '../facts.ts';
import { unit } from './traits.ts';

export {
  createFinding as finding,
  formatCommand as on,
  formatDuration as duration,
  formatList as list,
  formatSize as size,
  type Severity,
} from '../../../../host/index.ts';

export type Finding = HostFinding<Code>;

/** Returns whether this is a notice whose code would be a finding if there were a symptom. */
export function isDifference({ code, severity }: Finding): boolean {
  return severity === 'notice' && !meanings[code].notice;
}

export function showLog(node: NodeFacts): string {
  return node.pod ? `kubectl logs ${node.id} --tail 20` : formatLogCommand(node, unit);
}

export function showHealth({ id, url, pod }: NodeFacts): string {
  if (pod) return `engram-ops api GET /health --node ${id}`;
  return `curl -ksS --max-time 5 ${shlex.quote(`${url}/health`)}`;
}
