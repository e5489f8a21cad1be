// Works out what a page offers for one step: its command with the values that are safe to use, and the reader's result for them.

import { fillVariables } from '../../model/instruction.ts';
import { allSteps } from '../../model/outline.ts';
import type { Parameter } from '../../model/parameter.ts';
import type { Runbook, Step } from '../../model/runbook.ts';
import { classifyLabel, TaintTracker } from '../../page/check/taint/tracker.ts';
import { secretNames } from '../../plan/secrets.ts';
import type { Values } from '../../plan/walk/state.ts';
import { refuseCapture } from './captures.ts';
import { type Command, composeCommand, type Need } from './command.ts';
import { haveSameElements, isAt, type WalkCursor } from './cursor.ts';
import { findFlaw } from './flaw.ts';
import { describeDialect, findParameter, listNeeds } from './needs.ts';
import { assessStep, type Obstacle } from './obstacles.ts';
import type { Replay } from './replay.ts';
import { isDone, type LoggedVisit } from './visit.ts';

export interface Offer {
  readonly cursor: WalkCursor;
  readonly needs: readonly Need[];
  readonly values: Values;
  /** This says, for each variable whose value is not used, why not. */
  readonly refusals: Values;
  readonly command: Command;
}

/** Fills in the command of one step, or of all steps of a transcript. */
export function offerStep(
  replay: Replay,
  file: string,
  steps: readonly [Step, ...Step[]],
  cursor = replay.standAt(file, steps[0]),
): Offer {
  const page = replay.library.getPage(file);
  const whole = { ...steps[0], code: steps.map(({ code }) => code).join('\n') };
  const handed = Object.keys(cursor.variables).filter((name) => cursor.program.scoped.has(name));
  const needs = listNeeds(steps, page, handed);
  const secrets = secretNames(page, undefined, []);
  const values: Record<string, string> = {};
  const refusals: Record<string, string> = {};
  for (const need of needs) {
    const { name } = need;
    if (secrets.includes(name)) continue;
    const parameter = findParameter(page, name);
    const value = readValue(need, cursor, parameter);
    if (value === undefined) continue;
    const flaw =
      findFlaw(value, parameter ?? {}) ?? findHazard(replay, page, whole, { name, value });
    if (flaw === undefined) values[name] = value;
    else refusals[name] = flaw;
  }
  // A value that was refused must be corrected, even if the command could do without one.
  const required = needs.map(({ isOptional, ...need }) =>
    isOptional && !(need.name in refusals) ? { ...need, isOptional } : need,
  );
  const command = composeCommand(whole.code, required, values, describeDialect(whole));
  const text =
    whole.language === 'text'
      ? fillVariables(whole.code, new Map(Object.entries(values)))
      : command.text;
  return { cursor, needs: required, values, refusals, command: { ...command, text } };
}

/** Returns what stands between the offered steps and their start. A page knows no policy but its own attributes. */
export function assessOffer(
  replay: Replay,
  file: string,
  steps: readonly [Step, ...Step[]],
  { cursor, command }: Offer,
): readonly Obstacle[] {
  const ruling = { needsSecondPerson: steps.some((step) => step.needsSecondPerson) };
  return assessStep(replay, { file, steps, cursor }, { lacking: command.missing, ruling });
}

/** Returns the value of a variable, or its default. The element of a loop has a value only inside that loop. */
function readValue(
  { name, list }: Need,
  { position, variables }: WalkCursor,
  parameter: Parameter | undefined,
): string | undefined {
  if (list !== undefined && position?.elements[name] === undefined) return undefined;
  return variables[name] ?? parameter?.default;
}

/** Says why a label or captured output would not stay data in this step. It is the check that the runner makes. */
function findHazard(
  replay: Replay,
  page: Runbook,
  step: Step,
  { name, value }: { readonly name: string; readonly value: string },
): string | undefined {
  const isTyped = replay.typed.has(`${name}=${value}`);
  const parameter = findParameter(page, name);
  if (parameter === undefined && (isTyped || replay.incident.values[name] === value)) {
    // The reader or a link has given a value that a step would capture, so it must be of that type.
    const wanted = refuseCapture(allSteps(page), name, value);
    if (wanted !== undefined) return `it must be ${wanted}`;
  }
  if (isTyped) return undefined;
  const isCaptured = replay.visits.some(
    ({ entry }) => entry.kind === 'result' && entry.captured?.[name] === value,
  );
  const isOutput = parameter === undefined || (isCaptured && !parameter.pattern);
  const tracker = new TaintTracker();
  tracker.set(name, value, isOutput ? 'output' : classifyLabel(parameter, value));
  // A reader also copies the steps that the runner skips or leaves to a person.
  const { skipReason: _, ...copied } = step;
  const found = tracker.follow({ ...copied, isByHand: false });
  return found && `\`${found.reader}\` would read its ${found.hazard} as code`;
}

/** Returns the last result of the step, if it was made with the values that the step has now and is not due again. */
export function findResult(
  replay: Replay,
  file: string,
  step: Step,
  { cursor, needs }: Offer,
): LoggedVisit | undefined {
  const results = replay.visits.filter(
    (visit) => visit.entry.kind === 'result' && visit.file === file,
  );
  const visit = results.findLast(
    (each) => each.step.id === step.id && haveSameElements(each.before, cursor),
  );
  if (visit === undefined) return undefined;
  // The step may have captured the value itself, so the one after the visit counts too.
  const isSame = needs.every(({ name }) =>
    [visit.before.variables[name], visit.variables[name]].includes(cursor.variables[name]),
  );
  const isUndone = results
    .slice(results.indexOf(visit))
    .some(
      (each) =>
        each.step.id === step.undo?.id && isDone(each) && haveSameElements(each.before, cursor),
    );
  const isDue = isAt(replay.cursor, file, step.id) && isDone(visit);
  return isSame && !isUndone && !isDue ? visit : undefined;
}
