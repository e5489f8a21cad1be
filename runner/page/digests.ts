// Short hashes by which a record tells what an edit has changed. None of them depends on prose, or on a place on the page.

import { createHash } from 'node:crypto';
import type { DecisionRow } from '../model/decision.ts';
import type { Plan } from '../model/plan.ts';
import { isQuestion } from '../model/question.ts';
import type { Runbook, Step } from '../model/runbook.ts';
import { classOf } from '../model/step-class.ts';
import { outlineParameters, outlineSteps } from './step-outline.ts';

/** Changes with the commands, expectations, decisions and parameters of a page. */
export function digestSteps(page: Runbook): string {
  return hash([outlineParameters(page), ...outlineSteps(page)].join('\n')).slice(0, 16);
}

/** Of all that decides what a step executes, for how long, and what the audit allows it. A manual step executes nothing. */
export const digestCommand = remember((step: Step) => {
  if (step.isByHand) return digest(isQuestion(step) ? 'question' : 'by hand');
  const { language, code, timeoutMs, eventually, stays, background, mergesStderr, changes } = step;
  const timing = [timeoutMs, eventually, stays, background];
  const reader = step.client === undefined ? language : [language, step.client];
  const parts = [reader, code, timing, mergesStderr, classOf(step), changes];
  return digest(step.transaction ? [...parts, step.transaction] : parts);
});

/** Of all that a step's output is compared with. Where a row leads is not part of it. */
export const digestChecks = remember(({ expectations, decision, refusals }: Step) => {
  const rows = decision?.rows.map(({ when, action, via }) => [when, action, via]);
  return digest([expectations, rows, refusals]);
});

/** The proof of an undo holds for one change together with that undo. */
export function digestUndo(step: Step): string | undefined {
  const { undo } = step;
  if (undo === undefined || undo.isByHand) return undefined;
  return digest([digestCommand(step), digestCommand(undo), digestChecks(undo)]);
}

/** Of what a row looks for, and where it leads. */
export const digestRow = remember(({ when, action, link, undoes }: DecisionRow) =>
  digest([when, action, link?.page, link?.anchor, undoes]),
);

/** Of a fixture's steps and keys. The titles of its sections say when their steps run. */
export const digestFixture = remember(({ fixture, sections }: Runbook) => {
  const parts = sections.filter(({ steps }) => steps.length > 0);
  const steps = parts.map(({ title, steps }) => [title, steps.map(describeStep)]);
  return digest([JSON.stringify(fixture), steps]);
});

/** Of the scenario's own steps and keys. The fixture is not part of it. */
export function digestScenario({ scenario, phases }: Plan): string | undefined {
  if (scenario === undefined) return undefined;
  const { source: _, tags: __, ...facts } = scenario.facts;
  const own = phases.filter(({ file }) => file === scenario.file);
  const parts = own.map(({ kind, steps }) => [kind, steps.map(describeStep)]);
  // As text, because a label may be called `line`.
  return digest([JSON.stringify(facts), parts, scenario.standIn.map(describeStep)]);
}

/** Of what a run executes or is given besides the visits of its trace. `files` are the pages that it has reached. */
export function digestFrame(
  { runbook, phases, timeoutMs }: Plan,
  files: readonly string[],
): string {
  const teardowns = phases.filter(
    ({ kind, file }) => kind === 'teardown' && (file === runbook.file || files.includes(file)),
  );
  const steps = teardowns.flatMap((phase) => phase.steps).map(describeStep);
  return digest([outlineParameters(runbook), runbook.runbook?.fixture, timeoutMs, steps]);
}

function describeStep(step: Step): readonly unknown[] {
  return [digestCommand(step), digestChecks(step), step.skipReason !== undefined];
}

/** Of any plain data, without the places on a page that it names, and without what follows from a step's text. */
export function digest(value: unknown): string {
  const text = JSON.stringify(value, (name, part) =>
    ['span', 'line', 'columns', 'isSqlSize'].includes(name) ? undefined : part,
  );
  return hash(text).slice(0, 10);
}

function hash(text: string): string {
  return createHash('sha256').update(text).digest('hex');
}

/** Hundreds of runs pass through the same step, and its table may have a hundred rows. */
function remember<Part extends object>(compute: (part: Part) => string): (part: Part) => string {
  const known = new WeakMap<Part, string>();
  return (part) => {
    const value = known.get(part) ?? compute(part);
    known.set(part, value);
    return value;
  };
}
