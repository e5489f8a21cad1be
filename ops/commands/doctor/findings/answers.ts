// Findings from what a node answers the operator, or fails to.
import * as shlex from 'shlex';
import type { Facts, NodeFacts } from '../facts.ts';
import { duration, type Finding, finding, list, showHealth, showLog } from './finding.ts';
import { drainedSince, isDrained, isInMaintenance, isStarting, responds } from './situation.ts';

/** The alert about consolidation fires at the same age. */
export const staleSeconds = 450;

/** Reports a node that does not answer. This is the last resort, so that such a node always has a finding. */
export function silence(node: NodeFacts): readonly Finding[] {
  const { failure } = node.api;
  if (failure === null) return [];
  const report = (code: Finding['code'], command: string, ...evidence: (string | undefined)[]) => [
    finding(code, 'critical', node, { evidence, command }),
  ];
  const { hostname } = new URL(node.url);
  const said = `${node.url}: ${failure.text}`;
  const ssh = node.loginFailure
    ? `ssh: ${node.loginFailure.text.replace(/^ssh: /, '')}`
    : undefined;
  if (failure.kind === 'foreign') {
    const more = `\`engram-ops conformance --nodes ${shlex.quote(node.url)}\` shows how much of the API it has`;
    return report('foreign-answer', showHealth(node), said, more);
  }
  if (failure.kind === 'unresolved')
    return report(
      'name-unresolved',
      `getent ahosts ${shlex.quote(hostname)}`,
      `This host cannot resolve ${hostname}`,
    );
  if (isStarting(node))
    return report(
      'node-starting',
      showLog(node),
      'The process has started, but is not serving yet',
    );
  // A host that refuses the connection is up, whatever keeps ssh out.
  if (node.loginFailure?.kind === 'unreachable' && failure.closed !== 'refused')
    return report(
      'host-unreachable',
      `${node.login} -o ControlPath=none -o ConnectTimeout=5 true`,
      said,
      ssh,
    );
  const local = responds(node) ? 'It answers on its own host' : 'Its process is running';
  const state = node.host?.service.state === 'running' ? local : undefined;
  return report('node-not-answering', showHealth(node), said, state, ssh);
}

export function answerFindings(facts: Facts): readonly Finding[] {
  return [
    ...facts.nodes.flatMap((node) => [
      ...checkReadOnlyOrder(node),
      ...checkDrain(node, facts),
      ...checkConsolidation(node),
    ]),
    ...checkOperatorKey(facts),
    ...checkMembership(facts),
  ];
}

function checkReadOnlyOrder(node: NodeFacts): readonly Finding[] {
  if (!node.api.partition?.forced) return [];
  const evidence = ['An operator has ordered it to refuse writes'];
  return [finding('read-only-forced', 'critical', node, { evidence, command: showHealth(node) })];
}

/** Reports a drain as a notice while it is planned work, and as a warning once it seems forgotten. */
function checkDrain(node: NodeFacts, facts: Facts): readonly Finding[] {
  if (!isDrained(node, facts)) return [];
  const since = drainedSince(node);
  const time =
    since === null ? 'It is drained' : `It has been drained for ${duration(facts.at - since)}`;
  const details = {
    evidence: [node.api.health === null ? `${time}, and does not answer` : time],
    command: `engram-ops node show ${shlex.quote(node.id)}`,
  };
  return isInMaintenance(node, facts)
    ? [finding('node-drained', 'notice', node, details)]
    : [finding('drain-forgotten', 'warning', node, details)];
}

function checkConsolidation(node: NodeFacts): readonly Finding[] {
  const age = node.api.metrics['engram_consolidation_freshness_seconds'] ?? 0;
  if (age <= staleSeconds) return [];
  const interval = node.api.configuration?.['consolidation.interval'];
  return [
    finding('consolidation-stale', 'warning', node, {
      evidence: [
        `Its last consolidation was ${duration(age * 1_000)} ago`,
        interval && `\`consolidation.interval\` is ${interval}`,
      ],
      command: `curl -ksS ${shlex.quote(`${node.url}/metrics`)} | grep ^engram_consolidation_`,
    }),
  ];
}

/** Reports nodes that refuse the operator's key. If all do, the key is at fault, and there is one finding. */
function checkOperatorKey({ nodes }: Facts): readonly Finding[] {
  const refusing = nodes.filter(({ api }) => api.keyRefusal !== null);
  const [first] = refusing;
  if (first === undefined) return [];
  const report = (node: NodeFacts | null, { api, url }: NodeFacts) =>
    finding('operator-key-refused', 'critical', node, {
      evidence: [
        `${node === null ? 'Every node' : 'It'} refuses your API key, and ${api.keyRefusal}`,
      ],
      command: `engram-ops api GET /cluster/members --nodes ${shlex.quote(url)}`,
    });
  const isEverywhere = refusing.length === nodes.filter(({ api }) => api.health !== null).length;
  return isEverywhere ? [report(null, first)] : refusing.map((node) => report(node, node));
}

/** Reports running nodes that belong to no cluster, or that there is no cluster at all. */
function checkMembership({ nodes }: Facts): readonly Finding[] {
  const answering = nodes.filter(({ api }) => api.health !== null);
  const outside = answering.filter(({ api }) => !api.health?.initialized);
  const [first] = outside;
  if (first === undefined) return [];
  // Nodes that are down may have the cluster.
  const isFounded =
    outside.length < answering.length || nodes.some(({ host }) => host?.data?.cluster);
  if (!isFounded) {
    const folders = new Set(outside.flatMap(({ host }) => host?.data?.path ?? []));
    const evidence = [
      `No cluster is known to ${list(outside.map(({ id }) => id))}`,
      ...[...folders].map((folder) => `The data directory ${folder} belongs to no cluster`),
    ];
    return [
      finding('cluster-not-initialized', 'critical', null, {
        evidence,
        command: showHealth(first),
      }),
    ];
  }
  return outside.map((node) =>
    finding('node-not-joined', 'critical', node, {
      evidence: [
        'It is running, but is not part of the cluster',
        ...(node.api.health?.reasons ?? []),
        node.api.settings ? `Its seeds: ${list(node.api.settings.seeds) || 'none'}` : undefined,
      ],
      command: showLog(node),
    }),
  );
}
