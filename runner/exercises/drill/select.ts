// Chooses the scenarios to drill.
import { resolve } from 'node:path';
import { NothingToDo, UserError } from '../../errors.ts';
import type { Plan, PlannedScenario } from '../../model/plan.ts';

export interface Drill {
  readonly alert: string;
  readonly plan: Plan;
  readonly scenario: PlannedScenario;
}

export function selectDrills(
  plans: readonly Plan[],
  wanted: readonly string[],
  cwd: string,
): readonly Drill[] {
  const all = plans.flatMap((plan): Drill[] => {
    const { scenario } = plan;
    return scenario?.facts.alert ? [{ alert: scenario.facts.alert, plan, scenario }] : [];
  });
  const usual = [...Map.groupBy(all, ({ alert }) => alert).values()].flatMap((drills) => {
    const tagged = drills.filter(({ scenario }) => scenario.facts.tags.includes('drill'));
    return tagged.length > 0 ? tagged : (drills.find(isMendedFault) ?? []);
  });
  const hint =
    'a drill needs a scenario with an `alert` and a Cause that the page fixes; see `runbook explain drills`';
  if (wanted.length === 0 && usual.length === 0)
    throw new NothingToDo('There is no scenario to drill', hint);
  const named = wanted.flatMap((word) => {
    const found = [
      ...usual.filter(({ alert }) => alert === word),
      ...all.filter(({ scenario }) => resolve(cwd, scenario.file) === resolve(cwd, word)),
    ];
    if (found.length > 0) return found;
    const known = [...new Set(usual.map(({ alert }) => alert))].sort().join(', ');
    throw new UserError(`There is no drill for \`${word}\`${known && `, only for ${known}`}`, hint);
  });
  return wanted.length === 0 ? usual : [...new Set(named)];
}

function isMendedFault({ plan, scenario }: Drill): boolean {
  return (
    scenario.facts.ends === 'mended' &&
    plan.phases.some(({ kind, file, part }) => kind === 'cause' && !part && file === scenario.file)
  );
}
