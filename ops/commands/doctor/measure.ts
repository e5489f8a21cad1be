// Measures the service itself before `doctor` gives an all-clear. `unexplained.ts` interprets the result.
import { setTimeout } from 'node:timers/promises';
import { compareNodes } from '../../checks/comparison/compare.ts';
import { mayBeLoad } from '../../checks/comparison/suspect.ts';
import { conditions } from '../../checks/condition/alerts.ts';
import { judgeState, measureConditions } from '../../checks/condition/measure.ts';
import { evaluateAlerts, listRecentVersions } from '../../checks/condition/prometheus.ts';
import { limits, type Symptom } from '../../checks/condition/symptom.ts';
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
/** Until a fix has left the last minute of Prometheus. */
const lookBackMs = 75_000;

export async function measureService(facts: Facts, terms: Terms): Promise<Measurement> {
  const nodes = facts.nodes.filter((node) => !isRemoved(node, facts));
  const targets = nodes.map(({ id, url }) => ({ node: id, url }));
  const { looks, gaps, symptoms, proof } = await watchService(facts, targets, terms);
  const alerts = symptoms.length > 0 ? [] : await watchAlerts(facts, targets, terms);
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

async function watchService(
  facts: Facts,
  targets: readonly Target[],
  { isPatient }: Terms,
): Promise<Watched & Pick<Question, 'proof'>> {
  const isLate = facts.cluster.lag.some(({ seconds }) => seconds > limits.lag);
  const end = performance.now() + (isPatient ? recoveryMs : 0);
  let proof: Question['proof'] = isLate ? 'normal' : 'glance';
  for (;;) {
    const watched = await watchNodes(targets, askAboutService(facts, proof));
    if (watched.symptoms.length === 0 || performance.now() >= end) return { ...watched, proof };
    proof = chooseNextProof(watched.symptoms);
  }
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
