// Examines made-up facts from the first look to the screen.
import type { Look, Reading } from '../../../ops/checks/condition/look.ts';
import { parseMetrics } from '../../../ops/checks/condition/metrics.ts';
import { examineCluster, type Request, type Source } from '../../../ops/commands/doctor/examine.ts';
import type { Facts } from '../../../ops/commands/doctor/facts.ts';
import type { Surroundings } from '../../../ops/commands/doctor/inspect.ts';
import { formatExamination } from '../../../ops/commands/doctor/screen.ts';
import type { Writable } from './facts.ts';

/** Returns what the nodes that answer would say over HTTP. */
export function sampleAt({ nodes, at }: Facts): Look {
  const readings = nodes.flatMap(({ id, api: { partition } }): readonly Reading[] => {
    if (partition === null) return [];
    const { voters, majority } = partition;
    const lines = [
      `engram_cluster_partition_total ${voters.length}`,
      `engram_cluster_partition_reachable ${voters.filter(({ state }) => state === 'alive').length}`,
      ...voters.map(
        (one) => `engram_cluster_member_state{member="${one.id}"} ${one.state === 'alive' ? 0 : 2}`,
      ),
    ];
    const metrics = parseMetrics(lines.join('\n'));
    const between = [at / 1_000, at / 1_000] as const;
    return [
      { node: id, metrics, between, isWritable: majority, misses: [], recent: null, missing: [] },
    ];
  });
  return { at: 0, readings, silent: [] };
}

/** Stops a node's service, and lets the others know. */
export function stopNode(facts: Writable<Facts>, id: string): void {
  for (const { id: own, api, host } of facts.nodes) {
    for (const voter of api.partition?.voters ?? []) if (voter.id === id) voter.state = 'left';
    for (const link of host?.network?.links ?? [])
      if (link.to === id) Object.assign(link, { tcp: null, udp: null });
    if (own !== id) continue;
    Object.assign(api, { health: null, members: null, partition: null, settings: null });
    api.failure = { kind: 'silent', text: 'connection refused', closed: 'refused' };
    Object.assign(host?.service ?? {}, { state: 'stopped', pid: null, upMs: null });
  }
}

/** `inspect` gets the seconds that the examination has waited so far. No alert is true unless the facts show it. */
export async function examine(
  facts: Facts,
  inspect: (seconds: number) => Partial<Surroundings> = () => ({}),
  request: Request = { first: true },
) {
  let nowMs = 0;
  const sample = sampleAt(facts);
  const source: Source = {
    clock: {
      now: () => nowMs,
      pause: async (ms) => {
        nowMs += ms;
      },
    },
    look: async () => ({ ...facts, at: facts.at + nowMs }),
    measure: async () => ({
      looks: [sample],
      proof: 'glance',
      gaps: [],
      alerts: [],
      recentVersions: [],
      outliers: [],
    }),
    inspect: async () => ({
      sample,
      transcripts: [],
      hosts: { examined: [], failures: [] },
      ...inspect(nowMs / 1_000),
    }),
    measureAlert: async (name) => ({ name, state: 'over', symptoms: [], gaps: [] }),
  };
  const examination = await examineCluster(source, request, () => undefined);
  return { ...examination, waitedMs: nowMs, screen: formatExamination(examination, request.first) };
}
