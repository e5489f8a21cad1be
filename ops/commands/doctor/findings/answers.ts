// Findings from what a node answers the operator, or fails to.
import { quoteWord } from '../../../cli/shell-quote.ts';
import type { Facts, NodeFacts } from '../facts.ts';
import { duration, type Finding, finding, list, showHealth, showLog } from './finding.ts';
import { drainedSince, isDrained, isInMaintenance, isStarting, responds } from './situation.ts';

/** As in the alert. */
export const staleSeconds = 450;

/** This is the last resort, so that a node that does not answer always has a finding. */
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
    const more = `\`engram-ops conformance --nodes ${quoteWord(node.url)}\` shows how much of the API it has`;
    return report('foreign-answer', showHealth(node), said, more);
  }
  if (failure.kind === 'unresolved')
    return report(
      'name-unresolved',
      `getent ahosts ${quoteWord(hostname)}`,
      `This host cannot resolve ${hostname}`,
    );
  if (isStarting(node))
    return report(
      'node-starting',
      showLog(node),
      'The process has started, but is not serving yet',
    );
  if (node.loginFailure?.kind === 'unreachable' && failure.text !== 'connection refused')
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
    ...facts.nodes.flatMap((node) => [...orders(node, facts), ...ownReport(node)]),
    ...keyRefusals(facts),
    ...membership(facts),
  ];
}

function orders(node: NodeFacts, facts: Facts): readonly Finding[] {
  const found: Finding[] = [];
  if (node.api.partition?.forced) {
    const evidence = ['An operator has ordered it to refuse writes'];
    found.push(
      finding('read-only-forced', 'critical', node, { evidence, command: showHealth(node) }),
    );
  }
  if (!isDrained(node, facts)) return found;
  const since = drainedSince(node);
  const time =
    since === null ? 'It is drained' : `It has been drained for ${duration(facts.at - since)}`;
  const details = {
    evidence: [node.api.health === null ? `${time}, and does not answer` : time],
    command: `engram-ops node show ${quoteWord(node.id)}`,
  };
  return isInMaintenance(node, facts)
    ? [...found, finding('node-drained', 'notice', node, details)]
    : [...found, finding('drain-forgotten', 'warning', node, details)];
}

function ownReport(node: NodeFacts): readonly Finding[] {
  const age = node.api.metrics['engram_consolidation_freshness_seconds'] ?? 0;
  if (age <= staleSeconds) return [];
  const interval = node.api.configuration?.['consolidation.interval'];
  return [
    finding('consolidation-stale', 'warning', node, {
      evidence: [
        `Its last consolidation was ${duration(age * 1_000)} ago`,
        interval && `\`consolidation.interval\` is ${interval}`,
      ],
      command: `curl -ksS ${quoteWord(`${node.url}/metrics`)} | grep ^engram_consolidation_`,
    }),
  ];
}

function keyRefusals({ nodes }: Facts): readonly Finding[] {
  const refusing = nodes.filter(({ api }) => api.keyRefusal !== null);
  const [first] = refusing;
  if (first === undefined) return [];
  const report = (node: NodeFacts | null, { api, url }: NodeFacts) =>
    finding('operator-key-refused', 'critical', node, {
      evidence: [
        `${node === null ? 'Every node' : 'It'} refuses your API key, and ${api.keyRefusal}`,
      ],
      command: `engram-ops api GET /cluster/members --nodes ${quoteWord(url)}`,
    });
  const isEverywhere = refusing.length === nodes.filter(({ api }) => api.health !== null).length;
  return isEverywhere ? [report(null, first)] : refusing.map((node) => report(node, node));
}

function membership({ nodes }: Facts): readonly Finding[] {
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
