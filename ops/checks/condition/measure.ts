// One measurement of the conditions of some alerts, from the nodes and from Prometheus.

import type { Connection } from '../../client/connection.ts';
import type { Target } from '../../client/targets.ts';
import { countRestarts } from '../comparison/hosts.ts';
import { conditions } from './alerts.ts';
import { findGauges } from './gauges.ts';
import type { Look } from './look.ts';
import { evaluateAlerts } from './prometheus.ts';
import { type Kind, type Symptom, serviceKinds } from './symptom.ts';
import type { Question } from './verdict.ts';
import { type Watched, watchNodes } from './watch.ts';

export type Measurement = Watched & {
  readonly targets: readonly Target[];
  readonly sources: readonly string[];
  readonly warnings: readonly string[];
};

export type Order = {
  /** Of alerts, or `service`. */
  readonly names: readonly string[];
  readonly prometheus: string | undefined;
  readonly proof: Question['proof'];
};

export const nothing: Measurement = {
  looks: [],
  symptoms: [],
  gaps: [],
  targets: [],
  sources: [],
  warnings: [],
};

const service: readonly Kind[] = serviceKinds;

export function listKinds(names: readonly string[]): readonly Kind[] {
  return names.flatMap((name) => conditions[name]?.kinds ?? service);
}

export function judgeState({ symptoms, gaps }: Measurement): 'over' | 'wrong' | 'unknown' {
  if (symptoms.length > 0) return 'wrong';
  return gaps.length > 0 ? 'unknown' : 'over';
}

/** The nodes are asked in any case: an expression is also empty if Prometheus has no samples of them. */
export async function measureConditions(
  connection: Connection | undefined,
  order: Order,
): Promise<Measurement> {
  const { names, proof } = order;
  const kinds = listKinds(names).filter((kind) => kind !== 'monitoring');
  if (connection === undefined || kinds.length === 0) return await addPrometheus(nothing, order);
  const targets = await connection.targets();
  const wantsLag = listKinds(names.filter((name) => name !== 'service')).includes('lag');
  const isExcused = ({ kind, drained = false }: Symptom) => kind === 'lag' && drained && !wantsLag;
  const { looks, gaps, symptoms } = await watchNodes(targets, { kinds, proof, isExcused });
  const last = looks.at(-1);
  const crashing = last && kinds.includes('crashing') ? await findCrashing(connection, last) : [];
  const seconds = Math.round((last?.at ?? 0) - (looks[0]?.at ?? 0));
  const sources = [seconds > 0 ? `the nodes (for ${seconds} s)` : 'the nodes'];
  const all = dropEffects([...symptoms, ...crashing]);
  return await addPrometheus({ ...nothing, looks, gaps, targets, sources, symptoms: all }, order);
}

/** Such a node counts as one that is down does, so that the count is the same in each phase of its loop. */
async function findCrashing(connection: Connection, look: Look): Promise<readonly Symptom[]> {
  const young = findGauges(look).filter(({ kind }) => kind === 'restarted');
  const found = young.map(async ({ node, text: detail }): Promise<readonly Symptom[]> => {
    if (node === null || !((await countRestarts(connection, node)) >= 2)) return [];
    return [
      { kind: 'crashing', node, text: `${node} has failed repeatedly`, detail },
      { kind: 'copies', node, text: `the copies on ${node} are not reliable` },
    ];
  });
  return (await Promise.all(found)).flat();
}

/** Requests must fail without a quorum, and through a node that is cut off. */
function dropEffects(symptoms: readonly Symptom[]): readonly Symptom[] {
  const isExplained = ({ node }: Symptom) =>
    symptoms.some((one) => one.kind === 'quorum' || (one.kind === 'cut' && one.node === node));
  return symptoms.filter((one) => !['serving', 'errors'].includes(one.kind) || !isExplained(one));
}

async function addPrometheus(
  measured: Measurement,
  { names, prometheus }: Order,
): Promise<Measurement> {
  const needed = names.filter((name) => conditions[name]?.kinds[0] === 'monitoring');
  if (prometheus === undefined) {
    const gaps = needed.map(
      (name) => `${name} needs Prometheus: set PROMETHEUS_URL or --prometheus`,
    );
    return { ...measured, gaps: [...measured.gaps, ...gaps] };
  }
  // The last minute has the errors of every planned restart, so it only counts for an alert that fires.
  const isWanted = (alert: string, isFiring: boolean): boolean =>
    names.includes(alert) ||
    (names.includes('service') &&
      listKinds([alert]).some((kind) => service.includes(kind)) &&
      (isFiring || conditions[alert]?.now === undefined));
  const { symptoms, failure, unknown } = await evaluateAlerts(
    prometheus,
    measured.targets,
    isWanted,
  );
  if (failure !== null) return { ...measured, gaps: [...measured.gaps, failure] };
  const warnings = unknown.length === 0 ? [] : [`Prometheus has no rule for ${unknown.join(', ')}`];
  const broken = needed.length === 0 ? [] : warnings;
  // Prometheus sees the same trouble later, and with its effects. That must not change the count.
  const more = symptoms.filter(
    ({ kind }) => kind === 'monitoring' || measured.symptoms.length === 0,
  );
  return {
    ...measured,
    sources: [...measured.sources, 'Prometheus'],
    warnings: needed.length === 0 ? warnings : [],
    symptoms: [
      ...measured.symptoms,
      ...more,
      ...broken.map((text): Symptom => ({ kind: 'monitoring', node: null, text })),
    ],
  };
}
