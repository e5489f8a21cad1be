// The last complaint in a node's log, whoever made it: the node, a wrapper, the loader or systemd.
import type { Code } from '../codes.ts';
import type { Facts, NodeFacts } from '../facts.ts';
import type { Finding } from './finding.ts';
import { currentFailure } from './situation.ts';

/** They say what is wrong with a node, but not why. */
const vague: readonly Code[] = [
  'service-crashing',
  'restart-needed',
  'node-not-answering',
  'node-not-joined',
  'node-missing',
];

/** What systemd says about every start and end, and the tail of an error. */
const routine =
  /^(Start(ing|ed) |Stopp(ing|ed) |Failed to start |hint: |Node\.js v|\s|\W*$)|^engram\.service: (Main process|Control process|Failed with|Failed to kill|Scheduled|Consumed|Deactivated|Start request|Killing)/;
const recentMs = 15 * 60_000;

export function quoteLastError(node: NodeFacts, now: number): string | undefined {
  const known = currentFailure(node)?.error;
  if (known) return `Last error: ${known}`;
  const complaints = (node.host?.log ?? []).flatMap((line) => {
    const [, time = '', text = ''] = /^(\S+) (.*)$/.exec(line) ?? [];
    const isComplaint = text.startsWith('{')
      ? text.includes('"level":"error"')
      : !routine.test(text);
    const isCurrent = node.api.health === null || now - Date.parse(time) < recentMs;
    return isComplaint && isCurrent ? `Last error, at ${time}: ${text.slice(0, 400)}` : [];
  });
  return complaints.at(-1);
}

export function addLastError(one: Finding, { nodes, at }: Facts): Finding {
  const node = nodes.find(({ id }) => id === one.node);
  const isQuoted = one.evidence.some((line) => line.startsWith('Last error'));
  const isOpen = one.severity === 'critical' && vague.includes(one.code) && !isQuoted;
  const error = node && isOpen ? quoteLastError(node, at) : undefined;
  return error ? { ...one, evidence: [...one.evidence, error] } : one;
}
