// Finding no cause does not mean that nothing is wrong, so a measurement of the service has the last word. The functions are pure.
import { type Evidence, type Lead, quoteLastError, strengths } from '../../../host/index.ts';
import { describeOutlier, type Outlier } from '../../checks/comparison/outliers.ts';
import { findSuspect } from '../../checks/comparison/suspect.ts';
import type { Look } from '../../checks/condition/look.ts';
import { listKinds } from '../../checks/condition/measure.ts';
import { dropRepeats, type Symptom, serviceKinds } from '../../checks/condition/symptom.ts';
import { judgeLooks, type Question } from '../../checks/condition/verdict.ts';
import type { AlertState } from './evidence/opening.ts';
import type { Facts } from './facts.ts';
import { type Finding, finding } from './findings/finding.ts';
import { isInMaintenance, isRemoved, isSettling, viewUnit } from './findings/situation.ts';
import { type Diagnosis, listUnanswered } from './next-look.ts';
import { followsUpgrade } from './upgrade-effects.ts';

export type Measurement = {
  /** The looks of the last period in which the nodes were watched. */
  readonly looks: readonly Look[];
  /** What an all-clear took in that period. */
  readonly proof: Question['proof'];
  /** Why looks without a symptom would be no all-clear. */
  readonly gaps: readonly string[];
  /** The alerts that fire. Prometheus is asked only if the looks show no symptom. */
  readonly alerts: readonly Symptom[];
  /** The releases that Prometheus has seen in the last minutes. */
  readonly recentVersions: readonly string[];
  /** The nodes and clients that stand out. They are compared only if load could explain a symptom. */
  readonly outliers: readonly Outlier[];
};

/** Planned work takes a node away, and one that has just started may be catching up. Its clients must still be served. */
export function isPlanned({ kind, node: id, drained }: Symptom, facts: Facts): boolean {
  const node = facts.nodes.find((one) => one.id === id);
  if (node === undefined || kind === 'refusals' || kind === 'errors') return false;
  if (drained || isInMaintenance(node, facts)) return true;
  return (kind === 'copies' || kind === 'lag') && isSettling(node, facts);
}

export function askAboutService(facts: Facts, proof: Question['proof']): Question {
  return { kinds: serviceKinds, isExcused: (symptom) => isPlanned(symptom, facts), proof };
}

/** Sorts the symptoms into those that a rolling upgrade explains, and the others. */
export function listSymptoms(
  facts: Facts,
  { looks, proof, alerts, recentVersions }: Measurement,
): { readonly ofUpgrade: readonly Symptom[]; readonly unexplained: readonly Symptom[] } {
  const question = askAboutService(facts, proof);
  const seen = judgeLooks(looks, question) ?? judgeLooks(looks, { ...question, isBrief: true });
  if (seen === undefined) throw new Error('The measurement ended before it was conclusive');
  const all = [...seen, ...alerts];
  const ofUpgrade = all.filter((one) =>
    followsUpgrade(one, looks, facts.cluster.version, recentVersions),
  );
  return { ofUpgrade, unexplained: all.filter((one) => !ofUpgrade.includes(one)) };
}

export function addUnexplained(
  { facts, findings }: Diagnosis,
  measurement: Measurement,
): Diagnosis {
  const { looks, outliers } = measurement;
  const { ofUpgrade, unexplained: symptoms } = listSymptoms(facts, measurement);
  const unanswered = listUnanswered(facts);
  if (symptoms.length === 0 && unanswered.length === 0) {
    const more = ofUpgrade.map(({ text }) => ({
      node: null,
      what: 'all of the service',
      why: `${text}, while an upgrade restarts the nodes`,
    }));
    return { findings, facts: { ...facts, unchecked: [...facts.unchecked, ...more] } };
  }
  const nodes = facts.nodes.filter((node) => !isRemoved(node, facts));
  const suspect = findSuspect(symptoms, looks.at(-1), outliers);
  const node = nodes.find(({ id }) => suspect?.kind !== 'client' && id === suspect?.name) ?? null;
  const isFelt = symptoms.some(({ kind }) =>
    ['down', 'refusals', 'serving', 'errors'].includes(kind),
  );
  const alerts = [...new Set(symptoms.flatMap(({ alert }) => alert ?? []))];
  const unknown = finding('cause-unknown', isFelt ? 'critical' : 'warning', node, {
    evidence: [
      'Something is wrong, and doctor does not know why:',
      ...dropRepeats(symptoms).map(({ text, detail }) => (detail ? `${text} (${detail})` : text)),
      ...unanswered
        .slice(0, 3)
        .map((gap) => `asking ${gap.node ?? 'the cluster'} for ${gap.what}: ${gap.why}`),
      ...outliers.map(describeOutlier),
      node ? quoteLastError(viewUnit(node), facts.at) : undefined,
    ],
    command: `engram-ops alert check ${['service', ...alerts].join(' ')}`,
    details: { alerts },
    affects: node ? nodes.filter((other) => other !== node).map(({ id }) => id) : [],
  });
  return { facts, findings: [...findings, unknown] };
}

/** An alert that is still true allows no all-clear. Planned work is no finding. */
export function explainAlert(
  { name, state, symptoms }: AlertState,
  facts: Facts,
): readonly Finding[] {
  const open = symptoms.filter((symptom) => {
    const node = facts.nodes.find(({ id }) => id === symptom.node);
    return node === undefined || !isInMaintenance(node, facts);
  });
  if (state !== 'wrong' || open.length === 0) return [];
  // A crash loop is over only when the nodes have stayed up for a while.
  const headline = open.every(({ kind }) => kind === 'restarted')
    ? 'All nodes run now, but it is too early to tell whether they stay up:'
    : 'Something is wrong, and doctor does not know why:';
  return [
    finding('cause-unknown', 'warning', null, {
      evidence: [headline, ...dropRepeats(open).map(({ text }) => text)],
      command: `engram-ops alert check ${name}`,
      details: { alerts: [name] },
    }),
  ];
}

/** A change of these kinds can keep some callers from a node, and let others through. */
const pathSubjects: readonly Lead['subject'][] = ['route', 'interface', 'firewall'];

/**
 * An alert about reaching a node looks from Prometheus. If Prometheus was not asked, the view from this host cannot
 * clear a change of the network that the service can hardly work with.
 */
export function distrustOwnView(
  { name, state }: AlertState,
  facts: Facts,
  { leads }: Evidence,
  only: string | undefined,
): readonly Finding[] {
  const isAboutReach = listKinds([name]).some((kind) => kind === 'down' || kind === 'serving');
  if (state !== 'over' || !isAboutReach || facts.monitoring !== null) return [];
  const suspects = leads
    .filter(({ isChange, subject }) => isChange && pathSubjects.includes(subject))
    .filter(({ strength }) => strength >= strengths.fitting)
    .flatMap(({ hosts }) => hosts);
  const node = facts.nodes.find(({ id }) => suspects.includes(id) && id === (only ?? id));
  if (node === undefined) return [];
  return [
    finding('cause-unknown', 'warning', node, {
      evidence: [
        'This host and the other nodes reach it, but its network has changed, and Prometheus was not asked whether it does too',
      ],
      command: 'engram-ops changes list',
      details: { alerts: [name] },
    }),
  ];
}
