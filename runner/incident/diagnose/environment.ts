// Finds what a pasted command needs of the shell in which it was tested, although it does not name it.

import type { Step } from '../../model/runbook.ts';
import { exportedNames } from '../../model/step-variables.ts';
import { readStateUse } from '../../page/check/shell/state-use.ts';
import type { Diagnosis } from './diagnosis.ts';

export interface Environment {
  /** Variables that programs may read: those that steps have exported, and those of the target. */
  readonly names: readonly string[];
  /** Variables that a step has removed. */
  readonly removed: readonly string[];
  /** The commands with which steps have loaded definitions, such as `source production.env`. */
  readonly loaders: readonly string[];
}

export function findEnvironment(
  step: Step,
  earlier: readonly Step[],
  { plan, next }: Diagnosis,
): Environment {
  const scripts = step.isByHand ? [] : earlier.filter(({ language }) => language === 'shell');
  const exported = [...new Set(scripts.flatMap(exportedNames))];
  const ofTarget = step.isByHand ? [] : Object.keys(plan.target?.env ?? {});
  // The runner exports parameters and captures too, and a team's own script may rely on that.
  const given = step.shell?.readsEnvironment && !step.isByHand ? Object.keys(next.values) : [];
  const loaders = scripts.flatMap(({ code }) =>
    [...readStateUse(code).settings]
      .filter(([setting]) => /^(?:source|eval) /.test(setting))
      .map(([, { start, end }]) => code.slice(start, end)),
  );
  const isSet = (name: string): boolean => next.shell[name] !== null;
  return {
    names: [...new Set([...exported.filter(isSet), ...ofTarget, ...given])].filter(
      (name) => !name.startsWith('RUNBOOK_'),
    ),
    removed: exported.filter((name) => !isSet(name)),
    loaders: [...new Set(loaders)],
  };
}
