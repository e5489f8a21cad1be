// A finding, and the words that findings share.
import { quoteWord } from '../../../cli/shell-quote.ts';
import { type Code, meanings } from '../codes.ts';
import type { NodeFacts } from '../facts.ts';

/** `critical`: a node or the cluster does not serve as it should. `warning`: it still does. `notice`: planned work, or a difference without a symptom. */
export type Severity = 'critical' | 'warning' | 'notice';

/** The one thing that is meant. Teams accept notices by its name, so that must not contain counters or times. */
type FindingObject = {
  readonly kind:
    | 'rule'
    | 'route'
    | 'neighbour'
    | 'qdisc'
    | 'class'
    | 'mtu'
    | 'limit'
    | 'directive'
    | 'signal'
    | 'key'
    | 'file';
  readonly name: string;
};

export type Finding = {
  readonly code: Code;
  readonly severity: Severity;
  /** Where to mend it; null for the whole cluster. */
  readonly node: string | null;
  readonly object?: FindingObject;
  /** The smallest edit that should end it. Rows of pages match its wording. */
  readonly suggestion?: string;
  /** Other nodes whose trouble it explains. */
  readonly affects: readonly string[];
  readonly evidence: readonly string[];
  /** A plain command that shows the same. */
  readonly command: string;
};

type Details = {
  /** Undefined lines are left out. */
  readonly evidence: readonly (string | undefined)[];
  readonly command: string;
  readonly object?: FindingObject | undefined;
  readonly suggestion?: string | undefined;
  readonly affects?: readonly string[];
};

export function finding(
  code: Code,
  severity: Severity,
  node: NodeFacts | null,
  { evidence, command, object, suggestion, affects = [] }: Details,
): Finding {
  const lines = evidence.filter((line) => line !== undefined);
  return {
    code,
    severity,
    node: node?.id ?? null,
    ...(object && { object }),
    ...(suggestion && { suggestion }),
    affects,
    evidence: lines,
    command,
  };
}

/** A notice whose code would be a finding if there were a symptom. */
export function isDifference({ code, severity }: Finding): boolean {
  return severity === 'notice' && !meanings[code].notice;
}

/** The command line that runs these words on the node's host. They pass through two shells. */
export function on(node: NodeFacts, ...words: readonly (string | number)[]): string {
  const command = words.map((word) => quoteWord(String(word))).join(' ');
  return `${node.login} ${command.includes("'") ? quoteWord(command) : command}`;
}

export function showLog(node: NodeFacts): string {
  if (node.pod) return `kubectl logs ${node.id} --tail 20`;
  return on(node, 'sudo', 'journalctl', '-u', 'engram', '-n', 20, '--no-pager');
}

export function showHealth({ id, url, pod }: NodeFacts): string {
  if (pod) return `engram-ops api GET /health --node ${id}`;
  return `curl -ksS --max-time 5 ${quoteWord(`${url}/health`)}`;
}

/** At most five names. */
export function list(names: readonly string[]): string {
  const unique = [...new Set(names)];
  const more = unique.length > 5 ? ` and ${unique.length - 5} more` : '';
  return `${unique.slice(0, 5).join(', ')}${more}`;
}

export function size(bytes: number): string {
  const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];
  const power = Math.min(Math.floor(Math.log2(Math.max(bytes, 1)) / 10), units.length - 1);
  return `${Number((bytes / 1_024 ** power).toFixed(1))} ${units[power]}`;
}

export function duration(ms: number): string {
  const seconds = Math.round(Math.max(ms, 0) / 1_000);
  if (seconds < 120) return `${seconds} s`;
  if (seconds < 7_200) return `${Math.round(seconds / 60)} min`;
  if (seconds < 172_800) return `${Math.round(seconds / 3_600)} h`;
  return `${Math.round(seconds / 86_400)} days`;
}

export function date(ms: number): string {
  return new Date(ms).toISOString().replace(/\.\d+Z$/, 'Z');
}
