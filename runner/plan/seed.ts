// Gives each run a seed of its own, derived from the caller's, so that the runs of one call see different systems.
import { basename } from 'node:path';
import { defaultSeed, type Plan } from '../model/plan.ts';
import type { Step } from '../model/runbook.ts';
import { runSeedVariable, seedVariable } from '../model/scenario.ts';

/** Without a seed if none of the steps draws from it. The result does not depend on where the files are. */
export function withSeed(plan: Plan, steps: readonly Step[], given = defaultSeed): Plan {
  if (!steps.some(({ code }) => code.includes(seedVariable) || code.includes(runSeedVariable)))
    return plan;
  // Every character counts, also the last space: a recorded seed must draw the same system again.
  const name = `${given} ${basename((plan.scenario ?? plan.runbook).file)} `;
  // FNV-1a, cut to what every shell and language can calculate with.
  let hash = 0x811c9dc5;
  for (const byte of Buffer.from(name)) hash = Math.imul(hash ^ byte, 0x01000193);
  return { ...plan, seed: { given, own: hash >>> 1 } };
}
