// Decides which values a message gives for the next step, and which the reader has to supply.

import type { Step } from '../../model/runbook.ts';
import { decodeArray } from '../../model/shell-array.ts';
import { namesSetBy } from '../../model/step-variables.ts';
import { listRequiredNames, usedNames } from '../../model/used-names.ts';
import { type Diagnosis, type Values, withoutSecrets } from './diagnosis.ts';

export interface StepValues {
  readonly values: Values;
  /** The variables that the step needs, and whose values are unknown or must not be shown. */
  readonly missing: readonly string[];
}

/** Matches a command that may set any variable, such as `source production.env`. */
const loadsVariables = /(?:^|[;&])\s*(?:\.|source|eval) /m;

/** `earlier` has the steps that have passed, and `exported` the variables that programs may read. */
export function findStepValues(
  step: Step,
  earlier: readonly Step[],
  exported: readonly string[],
  diagnosis: Diagnosis,
): StepValues {
  const used = usedNames({ ...step, each: [] });
  const ofRun = used.filter((name) => isSetByRun(name, earlier, diagnosis));
  const names = [...new Set([...ofRun, ...exported])];
  const values = Object.fromEntries(
    withoutSecrets(pickShownValues(names, earlier, diagnosis), diagnosis),
  );

  const required = listRequiredNames(step);
  const isNeeded = (name: string) => diagnosis.next.shell[name] !== null || required.includes(name);
  const withheld = names.filter((name) => !Object.hasOwn(values, name) && isNeeded(name));
  const notInAlert = diagnosis.missing.filter(
    (name) => usedNames(step).includes(name) && !names.includes(name),
  );
  return { values, missing: [...withheld, ...notInAlert] };
}

/** Returns the parameters, the captures and the target's environment. */
function readKnownValues({ plan, next }: Diagnosis): Values {
  return { ...plan.target?.env, ...next.values };
}

/** Returns whether the variable comes from the run, and not from the environment that any shell has. */
function isSetByRun(name: string, earlier: readonly Step[], diagnosis: Diagnosis): boolean {
  if (Object.hasOwn(readKnownValues(diagnosis), name)) return true;
  if (diagnosis.plan.secrets.includes(name)) return true;
  if (earlier.some((step) => namesSetBy(step).includes(name))) return true;
  if (diagnosis.next.shell[name] === null) return false;
  // Without a dollar sign, as in `read HOST`, the name may be one that the step sets.
  const bareName = new RegExp(`(?<![\\w$\{])${name}\\b`);
  return earlier.some(({ code }) => bareName.test(code) || loadsVariables.test(code));
}

/** A value that a step has computed may be a secret that nobody listed, so it is given only if the ticket has it already. */
function pickShownValues(
  names: readonly string[],
  earlier: readonly Step[],
  diagnosis: Diagnosis,
): Values {
  const { next, run } = diagnosis;
  const known = readKnownValues(diagnosis);
  const codes = earlier.map(({ code }) => code);
  const printed = [...codes, ...run.steps.map(({ stdout }) => stdout)].join('\n');
  const shown: [string, string][] = [];
  for (const name of names) {
    const value = Object.hasOwn(next.shell, name) ? next.shell[name] : known[name];
    if (value === undefined || value === null) continue;
    const isPrinted = (decodeArray(value)?.items ?? [value]).every((item) =>
      printed.includes(item),
    );
    if (isPrinted || value === next.values[name]) shown.push([name, value]);
  }
  return Object.fromEntries(shown);
}
