// Load that comes in bursts. The pause between two of them can be as long as the period in which the nodes are watched.
import type { Look } from '../../../checks/condition/look.ts';
import { sumUp } from '../../../checks/condition/metrics.ts';
import { countOperations, objectives, sumGrowth } from '../../../checks/condition/rates.ts';
import { limits } from '../../../checks/condition/symptom.ts';
import type { Facts } from '../facts.ts';
import { type Finding, finding } from '../findings/finding.ts';
import type { Surroundings } from '../inspect.ts';
import { countLastMinute, findHeavyClient } from './leads.ts';

/** It takes a bad minute, one client behind it, and more slow requests since the watch began. `looks` are those of the watch. */
export function findBursts(
  facts: Facts,
  surroundings: Surroundings,
  looks: readonly Look[],
): readonly Finding[] {
  const { glance } = surroundings;
  const { late, all, wasSlow } = countLastMinute(glance);
  const lateSince = sumUp(
    (['reads', 'writes'] as const).map((kind) =>
      sumGrowth([...looks, glance], countOperations(kind, objectives[kind].seconds)),
    ),
  );
  const goesOn = wasSlow && lateSince >= limits.latePerMinute;
  if (!goesOn || findHeavyClient(facts, surroundings).length === 0) return [];
  return [
    finding('cause-unknown', 'warning', null, {
      evidence: [
        `Requests are slow in bursts: ${late} of ${all} in the last minute, and ${lateSince} while doctor watched`,
      ],
      command: 'engram-ops traffic',
    }),
  ];
}
