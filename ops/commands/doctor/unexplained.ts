// Before an all-clear: finding no cause does not mean that nothing is wrong, so the service itself is measured.
import { compareNodes } from '../../checks/comparison/compare.ts';
import { describeOutlier } from '../../checks/comparison/outliers.ts';
import { findSuspect, mayBeLoad } from '../../checks/comparison/suspect.ts';
import { conditions } from '../../checks/condition/alerts.ts';
import { evaluateAlerts, listRecentVersions } from '../../checks/condition/prometheus.ts';
import { dropRepeats, limits, type Symptom, serviceKinds } from '../../checks/condition/symptom.ts';
import { chooseNextProof } from '../../checks/condition/verdict.ts';
import { type Watched, watchNodes } from '../../checks/condition/watch.ts';
import { waitUntil } from '../../cli/wait.ts';
import type { Connection } from '../../client/connection.ts';
import type { Target } from '../../client/targets.ts';
import type { Facts } from './facts.ts';
import { finding } from './findings/finding.ts';
import { quoteLastError } from './findings/last-error.ts';
import { isInMaintenance, isRemoved, isSettling } from './findings/situation.ts';
import { type Diagnosis, listUnanswered } from './next-look.ts';
import { followsUpgrade } from './upgrade-effects.ts';

type Terms = {
  readonly connection: Connection;
  readonly prometheus: string | undefined;
  /** `--first`: a page acts on the answer, often just after a fix. */
  readonly isPatient: boolean;
};

/** Until then, a symptom may be the end of a recovery, or an old sample. */
const recoveryMs = 15_000;
/** Until a fix has left the last minute of Prometheus. */
const lookBackMs = 75_000;

export async function addUnexplained(
  { facts, findings }: Diagnosis,
  terms: Terms,
): Promise<Diagnosis> {
  const nodes = facts.nodes.filter((node) => !isRemoved(node, facts));
  const targets = nodes.map(({ id, url }) => ({ node: id, url }));
  const { looks, gaps, symptoms: seen } = await watchService(facts, targets, terms);
  const all = seen.length > 0 ? seen : await watchAlerts(facts, targets, terms);
  // Without an answer there is no excuse, and the alert is reported.
  const recent =
    terms.prometheus && all.some(({ alert }) => alert)
      ? await listRecentVersions(terms.prometheus, targets).catch(() => [])
      : [];
  const symptoms = all.filter((one) => !followsUpgrade(one, looks, facts.cluster.version, recent));
  const unanswered = listUnanswered(facts);
  if (symptoms.length === 0 && unanswered.length === 0) {
    const excused = all.map(({ text }) => `${text}, while an upgrade restarts the nodes`);
    const more = [...gaps, ...excused].map((why) => ({
      node: null,
      what: 'all of the service',
      why,
    }));
    return { findings, facts: { ...facts, unchecked: [...facts.unchecked, ...more] } };
  }
  const outliers = mayBeLoad(symptoms)
    ? (await compareNodes(looks, terms.connection, targets)).outliers
    : [];
  const suspect = findSuspect(symptoms, looks.at(-1), outliers);
  const node = nodes.find(({ id }) => suspect?.kind !== 'client' && id === suspect?.name) ?? null;
  const isFelt = symptoms.some(({ kind }) =>
    ['down', 'refusals', 'serving', 'errors'].includes(kind),
  );
  const unknown = finding('cause-unknown', isFelt ? 'critical' : 'warning', node, {
    evidence: [
      'Something is wrong, and doctor does not know why:',
      ...dropRepeats(symptoms).map(({ text, detail }) => (detail ? `${text} (${detail})` : text)),
      ...unanswered
        .slice(0, 3)
        .map((gap) => `asking ${gap.node ?? 'the cluster'} for ${gap.what}: ${gap.why}`),
      ...outliers.map(describeOutlier),
      node ? quoteLastError(node, facts.at) : undefined,
    ],
    command: `engram-ops alert check ${[...new Set(['service', ...symptoms.flatMap(({ alert }) => alert ?? [])])].join(' ')}`,
    affects: node ? nodes.filter((other) => other !== node).map(({ id }) => id) : [],
  });
  return { facts, findings: [...findings, unknown] };
}

/** Planned work takes a node away, and one that has just started may be catching up. Its clients must still be served. */
function isPlanned({ kind, node: id, drained }: Symptom, facts: Facts): boolean {
  const node = facts.nodes.find((one) => one.id === id);
  if (node === undefined || kind === 'refusals' || kind === 'errors') return false;
  if (drained || isInMaintenance(node, facts)) return true;
  return (kind === 'copies' || kind === 'lag') && isSettling(node, facts);
}

async function watchService(
  facts: Facts,
  targets: readonly Target[],
  { isPatient }: Terms,
): Promise<Watched> {
  const question = { kinds: serviceKinds, isExcused: (one: Symptom) => isPlanned(one, facts) };
  const isLate = facts.cluster.lag.some(({ seconds }) => seconds > limits.lag);
  const end = performance.now() + (isPatient ? recoveryMs : 0);
  let watched = await watchNodes(targets, { ...question, proof: isLate ? 'normal' : 'glance' });
  while (watched.symptoms.length > 0 && performance.now() < end)
    watched = await watchNodes(targets, { ...question, proof: chooseNextProof(watched.symptoms) });
  return watched;
}

/** The alerts that fire, and whose condition is still true. */
async function watchAlerts(
  facts: Facts,
  targets: readonly Target[],
  { prometheus, isPatient }: Terms,
): Promise<readonly Symptom[]> {
  if (prometheus === undefined) return [];
  const start = performance.now();
  const isWanted = (alert: string, isFiring: boolean) => isFiring && alert !== 'EngramWatchdog';
  let found: readonly Symptom[] = [];
  const isSure = async (): Promise<boolean> => {
    const { symptoms, failure } = await evaluateAlerts(prometheus, targets, isWanted);
    found = failure
      ? [
          {
            kind: 'monitoring',
            node: null,
            text: 'Prometheus does not list its alerts',
            detail: failure,
          },
        ]
      : symptoms.filter((one) => !isPlanned(one, facts));
    const looksBack = found.every(({ alert = '' }) => conditions[alert]?.now);
    return found.length === 0 || (!looksBack && performance.now() - start > 2 * recoveryMs);
  };
  await waitUntil(isSure, { timeoutMs: isPatient ? lookBackMs : 0, intervalMs: 2_000 });
  return found;
}
