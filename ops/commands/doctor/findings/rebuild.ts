// Keeps `doctor` from leading to a rebuild that `node rebuild` would refuse. The rule is that of the procedure.
import { explainNeed } from '../../../procedures/nodes/rebuild.ts';
import type { Code } from '../codes.ts';
import type { Facts } from '../facts.ts';
import type { Finding } from './finding.ts';
import { isStranger } from './identity.ts';

/** The findings that only a rebuild ends. */
const rebuilt: readonly Code[] = ['log-damaged', 'data-of-another-cluster'];

/** Returns the reason with which `node rebuild` would refuse, as far as it depends on the other nodes. */
export function findRebuildObstacle(id: string, facts: Facts): string | undefined {
  const { nodes, cluster } = facts;
  const witnesses = nodes.filter(
    (node) => node.id !== id && node.api.health?.initialized && !isStranger(node, facts),
  );
  const partition = witnesses.find(({ api }) => api.partition?.majority)?.api.partition;
  // The procedure waits for what passes in a moment: a suspicion of a node that answers, or a copy that lags.
  const members = (partition?.voters ?? []).map((voter) =>
    voter.state === 'suspect' && witnesses.some((node) => node.id === voter.id)
      ? { ...voter, state: 'alive' }
      : voter,
  );
  const missing = (cluster.missingCopies ?? []).filter(({ reason }) => reason !== 'lagging');
  const orphans = (cluster.spaces ?? []).filter(({ primary }) => primary === null);
  return explainNeed(
    {
      cluster: {
        hasMajority: partition !== undefined,
        members,
        shortSpaces: missing.map(({ space }) => space),
      },
      orphans: orphans.map((space) => space.id),
    },
    id,
  );
}

/** Gives such a finding another code, so that neither its link nor a page's row leads to the rebuild. */
export function withholdRebuilds(findings: readonly Finding[], facts: Facts): readonly Finding[] {
  return findings.map((one) => {
    if (one.node === null || !rebuilt.includes(one.code)) return one;
    const obstacle = findRebuildObstacle(one.node, facts);
    if (obstacle === undefined) return one;
    const evidence = [...one.evidence, `Do not rebuild or empty it: ${obstacle}`];
    return { ...one, code: 'rebuild-unsafe', evidence };
  });
}
