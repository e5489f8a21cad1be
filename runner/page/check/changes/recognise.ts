// Finds the commands of a page that are known to change a system. What is not found may still be a change.

import { includeUndos } from '../../../model/outline.ts';
import { listSteps } from '../../../model/run-order.ts';
import type { RecognisedChange, Runbook, Step } from '../../../model/runbook.ts';
import { isChange } from '../../../model/step-class.ts';
import { expandStep, findUnreadFile, locateInStep } from '../../sql/included-files.ts';
import { listStatements, readSqlScript } from '../../sql/script.ts';
import { optionValue } from '../shell/inner-commands.ts';
import { findOuterNames } from '../shell/outer-names.ts';
import { Scope } from '../shell/scope.ts';
import { type Offsets, type Traced, traceStep } from '../shell/trace.ts';
import { destructive, gravest, isRehearsal, mutating, type Recogniser } from './change.ts';
import { fileChange } from './files.ts';
import { requestChange } from './http.ts';
import { optionChange, signalChange } from './options.ts';
import { findSqlChange, psqlCallChange } from './postgresql.ts';
import { type ProgramChange, programChange, queryChange } from './programs.ts';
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
    const change = gravest([found.get(step), findUnknownChange(step)]);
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
    if (step.language === 'sql') return { step, events: [], changes: listSqlChanges(step) };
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

function listSqlChanges(step: Step): readonly FoundChange[] {
  return listStatements(readSqlScript(expandStep(step).code)).flatMap((statement) => {
    const change = findSqlChange(statement);
    if (change === undefined) return [];
    const start = statement.start + locate(change, statement.text);
    const at = locateInStep(step.sql?.included, { start, end: start + change.command.length });
    return { ...change, at };
  });
}

/** Nobody knows what a file does that cannot be read, so its step is treated like one with `risk=unknown`. */
function findUnknownChange(step: Step): RecognisedChange | undefined {
  const unread = findUnreadFile(step);
  return unread && destructive(`${unread.text}, which cannot be read`);
}

/**
 * A language that a config has added counts as the input of its client in a shell step. If that client is a script of
 * the team's own, only a destruction is plain enough.
 */
function clientChange({ language, code, command = language }: Step): ProgramChange | undefined {
  if (language === 'python' || language === 'node')
    return programChange(language, code, shellChange);
  const feed = (client: string) => shellChange(`${client} <<'END_OF_STEP'\n${code}\nEND_OF_STEP`);
  const guesses = [
    feed(language),
    feed(`${language}-cli`),
    statementChange(code),
    queryChange(code),
  ];
  const change = gravest([
    feed(command),
    ...guesses.filter((each) => each?.risk === 'destructive'),
  ]);
  return change && { ...change, start: locate(change, code) };
}

function locate({ command }: RecognisedChange, code: string): number {
  return Math.max(code.toUpperCase().indexOf(command.toUpperCase()), 0);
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
  psqlCallChange,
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
