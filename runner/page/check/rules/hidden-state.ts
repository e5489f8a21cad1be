// A reader pastes each step into a new shell, with only the parameters, captures and elements that the site adds.
import type { Runbook, Step } from '../../../model/runbook.ts';
import { codeSpan, listReadersSteps, stepSpan, type Violation } from '../rule.ts';
import { isAffected } from '../shell/affected.ts';
import { readCommands } from '../shell/commands.ts';
import { readStateUse, type StateUse } from '../shell/state-use.ts';
import type { Offsets } from '../shell/trace.ts';

/** By name or setting, the last step that has left it in the shell. */
type Setters = Map<string, Step>;

interface Need {
  readonly name: string;
  readonly from: Step | undefined;
  readonly at?: Offsets;
}

export function* findHiddenState(runbook: Runbook, lines: readonly string[]): Iterable<Violation> {
  const given = new Set((runbook.runbook?.parameters ?? []).map(({ name }) => `$${name}`));
  const teardown = new Set(
    runbook.sections.flatMap(({ role, steps }) => (role === 'teardown' ? steps : [])),
  );
  const names: Setters = new Map();
  const settings: Setters = new Map();
  for (const step of listReadersSteps(runbook)) {
    const use = readStateUse(step.language === 'shell' ? step.code : '');
    const loops = (step.each ?? []).filter(({ only }) => only === undefined);
    for (const { element } of loops) given.add(`$${element}`);
    const needs: readonly Need[] = [
      ...loops.map(({ list }) => ({ name: `$${list}`, from: names.get(`$${list}`) })),
      ...[...use.needed].map(([name, at]) => ({ name, at, from: names.get(name) })),
      // Teardown has a new shell in a run too.
      ...(teardown.has(step) ? [] : listSettingsNeeded(step, use, settings, given)),
    ];
    for (const { name, from, at } of needs) {
      if (from === undefined || isSameBlock(from, step, lines)) continue;
      if (given.has(name) && !isOnWay(from, step)) continue;
      if (loops.some(({ element }) => name === `$${element}`)) continue;
      yield {
        code: 'check/hidden-state',
        span: at ? codeSpan(lines, step, at) : stepSpan(lines, step),
        message: `Unexpected use of \`${name}\` from step \`${from.id}\`, expected a step that also works in a new shell`,
        hint: name.startsWith('$')
          ? 'print the value there and capture it, or set it in this step'
          : 'repeat it in this step; if this step does not need it, put it into a subshell there',
      };
    }
    for (const name of use.defined) names.set(name, step);
    for (const name of use.made) if (!use.settings.has(name)) settings.delete(name);
    for (const name of use.settings.keys()) settings.set(name, step);
    for (const name of [
      ...step.captures,
      ...(step.decision?.rows ?? []).flatMap((row) => row.captures),
    ]) {
      given.add(`$${name}`);
      names.delete(`$${name}`);
    }
  }
}

function listSettingsNeeded(
  step: Step,
  { made, needed }: StateUse,
  settings: Setters,
  given: ReadonlySet<string>,
): readonly Need[] {
  const commands = step.language === 'shell' && settings.size > 0 ? readCommands(step.code) : [];
  const hasUnknown = [...needed.keys()].some((name) => /^\$[a-z_]/i.test(name) && !given.has(name));
  return [...settings].flatMap(([name, from]) => {
    // An exported variable that the step names is reported as a variable.
    if (
      made.has(name) ||
      (name.startsWith('export ') && needed.has(`$${name.slice(7)}`)) ||
      !isOnWay(from, step)
    )
      return [];
    const isLoaded = hasUnknown && /^(?:source|eval) /.test(name);
    const isRead =
      name.startsWith('export ') && step.language !== 'shell' && step.code.includes(name.slice(7));
    return isLoaded || isRead || isAffected(commands, name) ? [{ name, from }] : [];
  });
}

/** Whether every run that reaches `later` has passed `earlier`. */
function isOnWay(earlier: Step, later: Step): boolean {
  const listPlaces = ({ remedy, each }: Step) => [remedy, each?.find(({ only }) => only)?.only];
  return listPlaces(earlier).every(
    (place, at) => place === undefined || place === listPlaces(later)[at],
  );
}

/** The commands of one transcript are copied together. */
function isSameBlock(earlier: Step, later: Step, lines: readonly string[]): boolean {
  if (!earlier.mergesStderr || !later.mergesStderr || earlier.codeLine > later.codeLine)
    return false;
  return !lines
    .slice(earlier.codeLine, later.codeLine)
    .some((line) => /^[\s>]*(?:```|~~~)/.test(line));
}
