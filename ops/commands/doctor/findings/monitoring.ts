// Findings from what the scrapes and the probes of Prometheus really get.
import { quoteWord } from '../../../cli/shell-quote.ts';
import type { MonitoringFacts } from '../cluster-facts.ts';
import type { Facts, NodeFacts } from '../facts.ts';
import { type Finding, finding } from './finding.ts';
import { isInMaintenance, isSettling, ownLink } from './situation.ts';

/** Finds what is wrong with the monitoring. `explained` has the nodes with a finding that also says why they fail it. */
export function monitoringFindings(
  facts: Facts,
  explained: ReadonlySet<string>,
): readonly Finding[] {
  const { monitoring } = facts;
  if (monitoring === null) return [];
  if (monitoring.failure !== null) {
    return [
      finding('prometheus-unreachable', 'warning', null, {
        evidence: [`${monitoring.url}: ${monitoring.failure}`],
        command: `curl -sS ${quoteWord(`${monitoring.url}/-/ready`)}`,
      }),
    ];
  }
  return facts.nodes.flatMap((node) =>
    isInMaintenance(node, facts)
      ? []
      : ofNode(node, monitoring, explained.has(node.id) || isSettling(node, facts)),
  );
}

function ofNode(
  node: NodeFacts,
  monitoring: MonitoringFacts,
  mayFail: boolean,
): readonly Finding[] {
  const names = [
    node.id,
    new URL(node.url).hostname,
    ownLink(node)?.address,
    ...(node.host?.network?.interfaces ?? []).map(({ address }) => address),
    ...(monitoring.addresses?.[node.id] ?? []),
  ];
  const isOwn = ({ instance }: { readonly instance: string }) => {
    const host = instance.replace(/:\d+$/, '');
    return names.includes(host) || host.startsWith(`${node.id}.`);
  };
  const report = (code: Finding['code'], query: string, text: string, status?: number) =>
    finding(code, code.startsWith('probe') ? 'critical' : 'warning', node, {
      evidence: [text],
      command: `curl -sS ${quoteWord(`${monitoring.url}/api/v1/query?query=${query}`)}`,
      details: { status },
    });
  const scrapes = monitoring.scrapes.filter(isOwn);
  if (scrapes.length === 0)
    return [
      report(
        'node-not-monitored',
        'up',
        'It is not a target of the job `engram`, so no alert covers it',
      ),
    ];
  const statuses = monitoring.probes.filter(isOwn).map(({ status }) => status);
  const refusal = statuses.find((status) => status === 401 || status === 403);
  if (refusal !== undefined)
    return [
      report(
        'probe-key-refused',
        'probe_http_status_code',
        `It answers the probes with ${refusal}`,
      ),
    ];
  const error = scrapes.find((scrape) => scrape.error !== null)?.error;
  // No restart explains a wrong path.
  if (mayFail && !error?.includes('HTTP status 404')) return [];
  const answer = (status: number) => (status === 0 ? 'no HTTP answer' : `status ${status}`);
  return [
    ...statuses
      .slice(0, 1)
      .map((status) =>
        report('probe-failing', 'probe_http_status_code', `A probe gets ${answer(status)}`, status),
      ),
    ...(error
      ? [report('scrape-failing', 'up', `Prometheus cannot read its metrics: ${error}`)]
      : []),
  ];
}
