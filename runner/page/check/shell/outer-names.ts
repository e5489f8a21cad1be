// Finds the variables that a step needs and that nothing on its page sets in time, so that only the environment can supply them.
import { parse } from 'unbash';
import { allSteps, includeUndos } from '../../../model/outline.ts';
import { isReservedVariable } from '../../../model/reserved-variables.ts';
import type { Runbook, Step } from '../../../model/runbook.ts';
import { namesSetBy } from '../../../model/step-variables.ts';
import { listUnguardedNames } from '../../../model/used-names.ts';
import { expands, listNodes } from '../../bash/tree.ts';
import type { Offsets } from './trace.ts';

/** The shell or the runner sets these. */
const builtIn =
  /^(?:_|USER|HOSTNAME|HOSTTYPE|OSTYPE|MACHTYPE|SHLVL|REPLY|MAPFILE|COPROC\w*|SRANDOM|EPOCH\w+|COLUMNS|LINES|RUNBOOK_\w+|__rb_\w+)$/;
/** These are meant to be empty most of the time, as in `$SUDO make $MAKE_FLAGS`. */
const optional = /(?:^|_)(?:SUDO|\w*FLAGS|OPTS|OPTIONS|ARGS|VERBOSE|DEBUG|DRY_RUN)$/;

export interface OuterNames {
  /** For each step that has any, the first use of each. */
  readonly byStep: ReadonlyMap<Step, ReadonlyMap<string, Offsets>>;
  /** A step loads definitions, which may set any variable. */
  readonly hasLoader: boolean;
}

export function findOuterNames(page: Runbook): OuterNames {
  const steps = includeUndos(allSteps(page));
  const scripts = steps.filter(({ language, isByHand }) => language === 'shell' && !isByHand);
  const parameters = (page.runbook?.parameters ?? []).map(({ name }) => name);
  const setters = Map.groupBy(
    steps.flatMap((step) => namesSetBy(step).map((name) => ({ name, step }))),
    ({ name }) => name,
  );
  // With this option, the last command of a pipeline sets variables in the step's own shell.
  const hasLastpipe = scripts.some(({ code }) => code.includes('lastpipe'));
  const hasLoader = scripts.some(({ shell }) => shell?.loaders !== undefined);
  const byStep = new Map<Step, Map<string, Offsets>>();
  for (const step of scripts) {
    // The step reads these before it sets them, so only an earlier turn of its loop can have done that.
    const isRepeated = (step.each ?? []).length > 0;
    const isKnown = (name: string): boolean =>
      parameters.includes(name) ||
      (setters.get(name) ?? []).some((setter) => setter.step !== step || isRepeated) ||
      (hasLastpipe && (step.shell?.writes ?? []).some((write) => write.name === name));
    const unknown = listUnguardedNames(step).filter((name) => !isKnown(name));
    for (const name of unknown.filter(isPlainName)) {
      // Code that the step hands to another shell has no such place, and may find the variable there.
      const use = listNodes(parse(step.code)).find((node) => expands(name, node));
      if (use === undefined) continue;
      const at = { start: use.pos, end: use.end };
      // An earlier command of the step may be the one that loads it.
      if (hasLoader && /[;&|\n]/.test(step.code.slice(0, at.start))) continue;
      byStep.set(step, (byStep.get(step) ?? new Map()).set(name, at));
    }
  }
  return { byStep, hasLoader };
}

function isPlainName(name: string): boolean {
  return !isReservedVariable(name) && !builtIn.test(name) && !optional.test(name);
}
