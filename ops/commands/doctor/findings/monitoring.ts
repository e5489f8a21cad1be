// Findings from what the scrapes and the probes of Prometheus really get.
import * as shlex from 'shlex';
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
        command: `curl -sS ${shlex.quote(`${monitoring.url}/-/ready`)}`,
      }),
    ];
  }
  const found: Finding[] = [];
  for (const node of facts.nodes) {
    if (isInMaintenance(node, facts)) continue;
    const mayFail = explained.has(node.id) || isSettling(node, facts);
    found.push(...checkTargets(node, monitoring, mayFail));
  }
  return found;
}

/** Returns whether an `instance` of Prometheus, such as `db-a.example:7432`, is this node by any name or address. */
function isInstanceOf(node: NodeFacts, instance: string, monitoring: MonitoringFacts): boolean {
  const host = instance.replace(/:\d+$/, '');
  const names = [
    node.id,
    new URL(node.url).hostname,
    ownLink(node)?.address,
    ...(node.host?.network?.interfaces ?? []).map(({ address }) => address),
    ...(monitoring.addresses?.[node.id] ?? []),
  ];
  return names.includes(host) || host.startsWith(`${node.id}.`);
}

/** Checks the scrapes and the probes of one node. With `mayFail`, only what its own trouble cannot explain counts. */
function checkTargets(
  node: NodeFacts,
  monitoring: MonitoringFacts,
  mayFail: boolean,
): readonly Finding[] {
  const isOwn = ({ instance }: { readonly instance: string }) =>
    isInstanceOf(node, instance, monitoring);
  const ask = (query: string) =>
    `curl -sS ${shlex.quote(`${monitoring.url}/api/v1/query?query=${query}`)}`;
  const reportScrape = (code: Finding['code'], text: string) =>
    finding(code, 'warning', node, { evidence: [text], command: ask('up') });
  const reportProbe = (code: Finding['code'], text: string, status?: number) =>
    finding(code, 'critical', node, {
      evidence: [text],
      command: ask('probe_http_status_code'),
      details: { status },
    });

  const scrapes = monitoring.scrapes.filter(isOwn);
  if (scrapes.length === 0) {
    const text = 'It is not a target of the job `engram`, so no alert covers it';
    return [reportScrape('node-not-monitored', text)];
  }
  const statuses = monitoring.probes.filter(isOwn).map(({ status }) => status);
  const refusal = statuses.find((status) => status === 401 || status === 403);
  if (refusal !== undefined)
    return [reportProbe('probe-key-refused', `It answers the probes with ${refusal}`)];

  const error = scrapes.find((scrape) => scrape.error !== null)?.error;
  // No restart explains a wrong path.
  if (mayFail && !error?.includes('HTTP status 404')) return [];
  const found: Finding[] = [];
  const [status] = statuses;
  if (status !== undefined) {
    const answer = status === 0 ? 'no HTTP answer' : `status ${status}`;
    found.push(reportProbe('probe-failing', `A probe gets ${answer}`, status));
  }
  if (error)
    found.push(reportScrape('scrape-failing', `Prometheus cannot read its metrics: ${error}`));
  return found;
}
