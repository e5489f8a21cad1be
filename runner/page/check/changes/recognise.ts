// Finds the commands of a page that are known to change a system. What is not found may still be a change.

import { includeUndos } from '../../../model/outline.ts';
import { listSteps } from '../../../model/run-order.ts';
import type { RecognisedChange, Runbook, Step } from '../../../model/runbook.ts';
import { isChange } from '../../../model/step-class.ts';
import { optionValue } from '../shell/inner-commands.ts';
import { findOuterNames } from '../shell/outer-names.ts';
import { Scope } from '../shell/scope.ts';
import { type Offsets, type Traced, traceStep } from '../shell/trace.ts';
import { gravest, isRehearsal, mutating, type Recogniser } from './change.ts';
import { fileChange } from './files.ts';
import { requestChange } from './http.ts';
import { optionChange, signalChange } from './options.ts';
import { type ProgramChange, programChange } from './programs.ts';
import { databaseChange, statementChange } from './sql.ts';
import { verbChange } from './verbs.ts';

interface FoundChange extends RecognisedChange {
  readonly at: Offsets;
}

export interface StepTrace {
  readonly step: Step;
  readonly events: readonly Traced[];
  readonly changes: readonly FoundChange[];
}

/** The page with `recognised` on each step that has a known change, and `outerNames` on each change that has any. */
export function withRecognisedChanges(runbook: Runbook): Runbook {
  const found = new Map(tracePage(runbook).map(({ step, changes }) => [step, gravest(changes)]));
  const outer = findOuterNames(runbook).byStep;
  const marked = (step: Step): Step => {
    const change = found.get(step);
    const whole = step.undo ? { ...step, undo: marked(step.undo) } : step;
    const classed = change
      ? { ...whole, recognised: { risk: change.risk, command: change.command } }
      : whole;
    const names = isChange(classed) ? outer.get(step) : undefined;
    return names ? { ...classed, outerNames: [...names.keys()] } : classed;
  };
  const sections = runbook.sections.map((each) => ({ ...each, steps: each.steps.map(marked) }));
  return { ...runbook, sections };
}

/** All steps in run order, because a step may use the functions and variables of earlier ones. */
export function tracePage(page: Runbook): readonly StepTrace[] {
  const scope = new Scope();
  return includeUndos(listSteps(page, 'setup', 'body', 'teardown')).map((step) => {
    if (step.language === 'text' || step.isByHand) return { step, events: [], changes: [] };
    if (step.language !== 'shell') {
      const change = clientChange(step);
      const changes = change && [{ ...change, at: { start: change.start, end: change.start + 1 } }];
      return { step, events: [], changes: changes ?? [] };
    }
    const events = traceStep(step.code, step.skipReason === undefined ? scope : scope.fork());
    for (const name of step.captures) scope.variables.delete(name);
    return { step, events, changes: changesOf(events) };
  });
}

/** Nothing is known of a language that a config has added. */
function clientChange({ language, code }: Step): ProgramChange | undefined {
  if (language === 'python' || language === 'node')
    return programChange(language, code, shellChange);
  const change = language === 'sql' ? statementChange(code) : undefined;
  if (change === undefined) return undefined;
  const start = code.toUpperCase().indexOf(change.command.toUpperCase());
  return { ...change, start: Math.max(start, 0) };
}

function shellChange(code: string): RecognisedChange | undefined {
  return gravest(changesOf(traceStep(code, new Scope())));
}

/** `python3 -c …`, `node -e …`, or the program as standard input. */
const interpreterChange: Recogniser = ({ name, args, input }) => {
  const language = /^python[\d.]*$/.test(name) ? 'python' : name === 'node' ? 'node' : undefined;
  if (language === undefined) return undefined;
  const given = optionValue(args, /^(?:-[cep]|--eval)$/);
  const sources = given === undefined ? input : [given];
  return gravest(sources.map(({ text }) => programChange(language, text, shellChange)));
};

const recognisers: readonly Recogniser[] = [
  fileChange,
  signalChange,
  optionChange,
  verbChange,
  databaseChange,
  requestChange,
  interpreterChange,
];

function changesOf(events: readonly Traced[]): readonly FoundChange[] {
  return events.flatMap((event) => {
    const change = changeOf(event);
    const { start, end } = event.at;
    return change ? [{ risk: change.risk, command: change.command, at: { start, end } }] : [];
  });
}

function changeOf(event: Traced): RecognisedChange | undefined {
  if (event.kind === 'write')
    return event.place === 'system' ? mutating(`> ${event.path}`) : undefined;
  if (event.kind === 'script' || isRehearsal(event.call)) return undefined;
  return gravest(recognisers.map((recognise) => recognise(event.call, event.folder)));
}
