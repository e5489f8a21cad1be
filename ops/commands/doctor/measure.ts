// Measures the service itself before `doctor` gives an all-clear. `unexplained.ts` interprets the result.
import { setTimeout } from 'node:timers/promises';
import { compareNodes } from '../../checks/comparison/compare.ts';
import { mayBeLoad } from '../../checks/comparison/suspect.ts';
import { conditions } from '../../checks/condition/alerts.ts';
import { judgeState, measureConditions } from '../../checks/condition/measure.ts';
import { listPauses } from '../../checks/condition/pauses.ts';
import { evaluateAlerts, listRecentVersions } from '../../checks/condition/prometheus.ts';
import { limits, type Symptom, serviceKinds } from '../../checks/condition/symptom.ts';
import { chooseNextProof, type Question } from '../../checks/condition/verdict.ts';
import { type Watched, watchNodes } from '../../checks/condition/watch.ts';
import { waitUntil } from '../../cli/wait.ts';
import type { Connection } from '../../client/connection.ts';
import type { Target } from '../../client/targets.ts';
import type { AlertState } from './evidence/opening.ts';
import type { Facts } from './facts.ts';
import { isRemoved } from './findings/situation.ts';
import { askAboutService, isPlanned, listSymptoms, type Measurement } from './unexplained.ts';

type Terms = {
  readonly connection: Connection;
  readonly prometheus: string | undefined;
  /** `--first`: a page acts on the answer, often just after a fix. */
  readonly isPatient: boolean;
};

/** Until then, a symptom may be the end of a recovery, or an old sample. */
const recoveryMs = 15_000;
/** Until a fix has left the last minute of Prometheus, or of the nodes. */
const lookBackMs = 75_000;

export async function measureService(facts: Facts, terms: Terms): Promise<Measurement> {
  const nodes = facts.nodes.filter((node) => !isRemoved(node, facts));
  const targets = nodes.map(({ id, url }) => ({ node: id, url }));
  const { looks, symptoms, proof, ...watched } = await watchService(facts, targets, terms);
  const { alerts, failures } =
    symptoms.length > 0 ? { alerts: [], failures: [] } : await watchAlerts(facts, targets, terms);
  const gaps = [...watched.gaps, ...failures];
  // Without an answer there is no excuse, and the alert is reported.
  const recentVersions =
    terms.prometheus && alerts.some(({ alert }) => alert)
      ? await listRecentVersions(terms.prometheus, targets).catch(() => [])
      : [];
  const measurement = { looks, proof, gaps, alerts, recentVersions, outliers: [] };
  if (!mayBeLoad(listSymptoms(facts, measurement).unexplained)) return measurement;
  const { outliers } = await compareNodes(looks, terms.connection, targets);
  return { ...measurement, outliers };
}

/** `isLastSymptom`: nothing else is wrong. A rule that looks back then gets the time to forget a fault that is over. */
export async function measureAlert(
  name: string,
  { connection, prometheus }: Terms,
  isLastSymptom: boolean,
): Promise<AlertState> {
  const end = performance.now() + (isLastSymptom && conditions[name]?.now ? lookBackMs : 0);
  for (;;) {
    const measured = await measureConditions(connection, {
      names: [name],
      prometheus,
      proof: 'normal',
    });
    const { symptoms, gaps } = measured;
    const isFading = symptoms.length > 0 && symptoms.every(({ alert }) => alert !== undefined);
    if (!isFading || performance.now() >= end)
      return { name, state: judgeState(measured), symptoms, gaps };
    await setTimeout(2_000);
  }
}

/** A bad minute is watched to its end, unless requests like its bad ones are seen to succeed before that. */
async function watchService(
  facts: Facts,
  targets: readonly Target[],
  { isPatient }: Terms,
): Promise<Watched & Pick<Question, 'proof'>> {
  const isLate = facts.cluster.lag.some(({ seconds }) => seconds > limits.lag);
  const pauseEnd = performance.now() + lookBackMs;
  let recoveryEnd: number | undefined;
  let proof: Question['proof'] = isLate ? 'normal' : 'glance';
  for (;;) {
    const begun = performance.now();
    const watched = await watchNodes(targets, askAboutService(facts, proof));
    const { looks, symptoms } = watched;
    if (symptoms.length > 0) recoveryEnd ??= begun + recoveryMs;
    const isOpen = symptoms.length > 0 || listPauses(looks, serviceKinds).length > 0;
    const end = (symptoms.length > 0 ? recoveryEnd : undefined) ?? pauseEnd;
    if (!isPatient || !isOpen || performance.now() >= end) return { ...watched, proof };
    proof = chooseNextProof(symptoms);
  }
}

/** The alerts that fire, and whose condition is still true, or else why Prometheus has not told. */
async function watchAlerts(
  facts: Facts,
  targets: readonly Target[],
  { prometheus, isPatient }: Terms,
): Promise<{ readonly alerts: readonly Symptom[]; readonly failures: readonly string[] }> {
  if (prometheus === undefined) return { alerts: [], failures: [] };
  const start = performance.now();
  const isWanted = (alert: string, isFiring: boolean) => isFiring && alert !== 'EngramWatchdog';
  let alerts: readonly Symptom[] = [];
  let failures: readonly string[] = [];
  const isSure = async (): Promise<boolean> => {
    const { symptoms, failure } = await evaluateAlerts(prometheus, targets, isWanted);
    alerts = symptoms.filter((one) => !isPlanned(one, facts));
    failures = failure === null ? [] : [failure];
    if (alerts.length === 0 && failure === null) return true;
    const looksBack = failure === null && alerts.every(({ alert = '' }) => conditions[alert]?.now);
    return !looksBack && performance.now() - start > 2 * recoveryMs;
  };
  await waitUntil(isSure, { timeoutMs: isPatient ? lookBackMs : 0, intervalMs: 2_000 });
  return { alerts, failures };
}
