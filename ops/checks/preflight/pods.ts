// The checks of `preflight` for nodes that are pods.
import { readSections } from '../../../host/index.ts';
import { type CheckResult, verdictOf } from '../../cli/check-list.ts';
import { podTarget, type StatefulSet } from '../../client/kubernetes/stateful-set.ts';
import { ports } from '../../client/ports.ts';
import { checkInstallations, type Limits } from './checks.ts';
import { hostScript, readHostFacts } from './host-facts.ts';

const podTimeoutMs = 30_000;

export async function checkPods(
  set: StatefulSet,
  limits: Pick<Limits, 'minFree' | 'maxSkew'>,
): Promise<readonly CheckResult[]> {
  const [{ spec }, pods] = await Promise.all([set.definition(), set.pods()]);
  const targets = Array.from(
    { length: Math.max(spec.replicas, 1) },
    (_, at) => `${set.name}-${at}`,
  ).map((name) =>
    podTarget(
      name,
      pods.find(({ metadata }) => metadata.name === name),
    ),
  );
  const reports = await Promise.all(
    targets.map(async ({ node, url }) => {
      const before = Date.now();
      const { out, err, firstAt } = await set.exec(
        node,
        ['sh', '-c', hostScript([], ports)],
        podTimeoutMs,
      );
      const transcript = {
        host: node,
        sections: readSections(out),
        between: [before, firstAt],
      } as const;
      return { node, url, err, facts: readHostFacts(transcript, [], undefined) };
    }),
  );
  const known = reports.flatMap(({ facts, ...rest }) => (facts ? [{ ...rest, facts }] : []));
  const away = reports.flatMap(({ node, facts, err }) => (facts ? [] : [`${node}: ${err.trim()}`]));
  const reached = verdictOf(
    'every pod runs commands',
    away,
    `${known.length} of ${targets.length} pods`,
  );
  if (known.length === 0) return [reached];
  const pings = known.map(async ({ node }) => {
    const unreached = await set.unreachedFrom(
      node,
      known.filter((peer) => peer.node !== node),
      podTimeoutMs,
    );
    return typeof unreached === 'string'
      ? [`${node}: ${unreached}`]
      : unreached.map((peer) => `${node}: no answer from ${peer}`);
  });
  return [
    reached,
    ...checkInstallations(known, limits),
    verdictOf(
      'nodes reach each other',
      (await Promise.all(pings)).flat(),
      `SWIM on UDP ${ports.swim}`,
    ),
  ];
}
