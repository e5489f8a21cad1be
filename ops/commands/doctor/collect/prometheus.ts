// Collects what the scrapes and the probes of Prometheus get. The jobs have the names of the shipped configuration.
import { lookup } from 'node:dns/promises';
import * as z from 'zod';
import {
  completeness,
  explainPartial,
  formatQueryPath,
} from '../../../client/answers/prometheus.ts';
import type { MonitoringFacts } from '../cluster-facts.ts';
import type { NodeFacts } from '../facts.ts';
import { accept, get, said } from './get.ts';

const labels = z.object({ job: z.string().optional(), instance: z.string().default('') });

const targets = completeness.extend({
  data: z.object({
    activeTargets: z.array(z.object({ labels, health: z.string(), lastError: z.string() })),
  }),
});

const samples = completeness.extend({
  data: z.object({
    result: z.array(z.object({ metric: labels, value: z.tuple([z.number(), z.string()]) })),
  }),
});

/** A single probe may fail while a primary is handed over. */
const failingProbes =
  'probe_http_status_code{job="engram-probe"} and probe_success == 0 and probe_success offset 10s == 0';

export async function askPrometheus(base: string, timeoutMs: number): Promise<MonitoringFacts> {
  const ask = (path: string) => get({ url: `${base}/api/v1/${path}`, timeoutMs, anonymous: true });
  const [ofTargets, ofProbes] = await Promise.all([
    ask('targets?state=active'),
    ask(formatQueryPath(failingProbes)),
  ]);
  const scraped = accept(targets, ofTargets);
  const probed = accept(samples, ofProbes);
  // Without a user and a password.
  const url = base.replace(/\/\/[^/]*@/, '//');
  if (scraped === null) return { url, failure: said(ofTargets), scrapes: [], probes: [] };
  if (probed === null) return { url, failure: said(ofProbes), scrapes: [], probes: [] };
  const partial = explainPartial(scraped) ?? explainPartial(probed);
  if (partial !== undefined) return { url, failure: partial, scrapes: [], probes: [] };
  return {
    url,
    failure: null,
    scrapes: scraped.data.activeTargets
      .filter((target) => target.labels.job === 'engram')
      .map((target) => ({
        instance: target.labels.instance,
        error: target.health === 'down' ? target.lastError : null,
      })),
    probes: probed.data.result.map(({ metric, value }) => ({
      instance: metric.instance,
      status: Number(value[1]),
    })),
  };
}

/** Looks up only nodes that have answered, so the resolver is known to work. */
export async function withAddresses(
  monitoring: MonitoringFacts,
  nodes: readonly NodeFacts[],
): Promise<MonitoringFacts> {
  const entries = nodes
    .filter(({ host, api }) => host === null && api.health !== null)
    .map(async ({ id, url }) => {
      const found = await lookup(new URL(url).hostname, { all: true }).catch(() => []);
      return [id, found.map(({ address }) => address)] as const;
    });
  return { ...monitoring, addresses: Object.fromEntries(await Promise.all(entries)) };
}
