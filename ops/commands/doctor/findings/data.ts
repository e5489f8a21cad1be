// Findings about the data directory: those of any service, and those about its content and its speed.
import { checkFolder } from '../../../../host/index.ts';
import { matchesError } from '../codes.ts';
import type { Data, Facts, NodeFacts } from '../facts.ts';
import { type Finding, finding, on, showLog } from './finding.ts';
import { currentFailure, isSettling, viewUnit } from './situation.ts';

/** A disk counts as slow if a sync takes this long, and `slowerThanOthers` times as long as on another node. */
const slowSyncMs = 250;
const slowerThanOthers = 5;

export function dataFindings(facts: Facts): readonly Finding[] {
  return facts.nodes.flatMap((node) => {
    const { data = null, volume = null } = node.host ?? {};
    const folder = { path: data?.path ?? null, volume, denied: data?.denied ?? [] };
    return [
      ...checkFolder(viewUnit(node), folder),
      ...checkContent(node, data),
      ...checkSpeed(node, facts),
    ];
  });
}

/** Reports data that the node refuses, because it is another node's or its log is damaged. */
function checkContent(node: NodeFacts, data: Data | null): readonly Finding[] {
  const own = node.host?.configuration?.settings?.id ?? null;
  if (data?.node && own !== null && data.node !== own) {
    return [
      finding('data-of-another-node', node.api.health === null ? 'critical' : 'warning', node, {
        evidence: [
          `${data.path} holds the data of ${data.node}, and the configuration says ${own}`,
        ],
        command: on(node, 'sudo', 'engram', 'data'),
      }),
    ];
  }
  const error = findLogDamage(node);
  if (error === undefined) return [];
  return [
    finding('log-damaged', 'critical', node, {
      evidence: [error],
      command: showLog(node),
      details: { error },
    }),
  ];
}

/** Returns the error of a node that is down because it refuses its log. */
export function findLogDamage(node: NodeFacts): string | undefined {
  const error = currentFailure(node)?.error ?? '';
  // A log that the node may not open is not damaged, and must not lead to a rebuild.
  const isDamage = matchesError('log-damaged', error) && !/EACCES|EPERM|EMFILE/.test(error);
  return isDamage ? error : undefined;
}

/** Compares the node's disk with the fastest other one. A node that is catching up is excused. */
function checkSpeed(node: NodeFacts, facts: Facts): readonly Finding[] {
  if (isSettling(node, facts)) return [];
  const own = node.api.syncMs;
  const others = facts.nodes.flatMap((other) => (other === node ? [] : (other.api.syncMs ?? [])));
  const best = Math.min(...others);
  if (own === null || own < slowSyncMs || own < best * slowerThanOthers) return [];
  return [
    finding('disk-slow', 'warning', node, {
      evidence: [
        `The disk of ${node.id} takes ${Math.round(own)} ms for a write to the log, and the fastest disk ${Math.round(best)} ms`,
      ],
      command: on(node, 'vmstat', 1, 5),
    }),
  ];
}
