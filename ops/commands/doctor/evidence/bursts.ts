// Load that comes in bursts. The pause between two of them can be as long as the period in which the nodes are watched.
import type { Look } from '../../../checks/condition/look.ts';
import { sumUp } from '../../../checks/condition/metrics.ts';
import {
  countLastMinute,
  countOperations,
  objectives,
  sumGrowth,
} from '../../../checks/condition/rates.ts';
import { limits } from '../../../checks/condition/symptom.ts';
import type { Facts } from '../facts.ts';
import { type Finding, finding } from '../findings/finding.ts';
import type { Surroundings } from '../inspect.ts';
import { findHeavyClient } from './leads.ts';

/** Fewer slow requests than this may be one stall. */
const burstMin = 3;

/** It takes a bad minute, one client behind it, and more slow requests since the watch began. `looks` are those of the watch. */
export function findBursts(
  facts: Facts,
  surroundings: Surroundings,
  looks: readonly Look[],
): readonly Finding[] {
  const { sample } = surroundings;
  const { late, all, wasSlow } = countLastMinute(sample);
  const watched = (['reads', 'writes'] as const).map((kind) => ({
    slow: sumGrowth([...looks, sample], countOperations(kind, objectives[kind].seconds)),
    served: sumGrowth([...looks, sample], countOperations(kind)),
  }));
  const lateSince = sumUp(watched.map(({ slow }) => slow));
  // A short watch has few requests, so it is also compared with the minute by its share of slow ones.
  const isAlike = watched.some(
    ({ slow, served }) => slow >= burstMin && slow / served >= late / all / 2,
  );
  const goesOn = wasSlow && (lateSince >= limits.latePerMinute || isAlike);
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
