// Writes the steps of a live run to its journal, whoever gives the orders.

import { describeWhen } from '../../../model/decision.ts';
import type { StepReport } from '../../../model/report.ts';
import { stepKey } from '../../../model/route.ts';
import type { Step } from '../../../model/runbook.ts';
import { classOf, isChange } from '../../../model/step-class.ts';
import type { Halt } from '../../../plan/walk/draft.ts';
import { mapBindings } from '../../../plan/walk/map-values.ts';
import type { Values } from '../../../plan/walk/state.ts';
import type { Passing, RanStep, RecordedTurn, Recorder } from '../../../run/step-controller.ts';
import type { StepVisit } from '../../../run/visit.ts';
import type { EntryOf } from '../../log/entries.ts';
import { shortenOutput } from '../../screens/shorten.ts';
import type { Briefer } from '../briefer.ts';
import type { Variables } from '../variables.ts';
import type { JournalWriter } from './file.ts';
import { withheld } from './step-entries.ts';

export type EarlyEnd = NonNullable<EntryOf<'close'>['early']>;
type Result = EntryOf<'result'>;

export interface RecorderParts {
  readonly journal: JournalWriter;
  readonly variables: Variables;
  readonly briefer: Briefer;
  /** Whether a person or an assistant is asked before each step. */
  readonly isLed: boolean;
  /** Is awaited before each step that may change something, and throws if it must not begin. */
  readonly beforeChange: (step: Step) => Promise<void>;
}

export class JournalRecorder implements Recorder {
  readonly #parts: RecorderParts;
  /** By `stepKey`, the last visit in which a step ran. */
  readonly #ran = new Map<string, StepVisit>();
  /** Why the page's steps have ended early, if they have. */
  early: EarlyEnd | undefined;

  constructor(parts: RecorderParts) {
    this.#parts = parts;
  }

  /** The journal says that the step has begun before it does. */
  async run<Ran extends RanStep>(turn: RecordedTurn, execute: () => Promise<Ran>): Promise<Ran> {
    const { journal, variables, briefer, beforeChange } = this.#parts;
    const { step } = turn;
    if (classOf(step) !== 'read-only') await beforeChange(step);
    const environment = briefer.environmentOf(step);
    journal.write({ kind: 'copy', ...this.#place(turn), ...(await this.#describeChange(turn)) });
    this.#ran.set(stepKey(turn.phase.file, step), turn);
    const ran = await execute();
    variables.restore(ran.captured);
    variables.overwrite(ran.changed?.variables ?? new Map());
    briefer.noteRun(step, ran);
    journal.write({
      ...this.#describeResult(turn, ran.report),
      ...(await this.#describeChange(turn)),
      captured: this.#show(ran.captured),
      shell: await this.#describeShell(turn, ran),
      environment: Object.keys(environment).length > 0 ? environment : undefined,
      isNote: (ran.refusal ?? ran.noAnswer) === undefined ? undefined : true,
    });
    return ran;
  }

  /** The run goes on although the step has not run, or has not passed. */
  pass(visit: StepVisit, { reason, row, request, captured = {} }: Passing): void {
    const { journal, variables, isLed } = this.#parts;
    const chosen = visit.step.decision?.rows[row ?? -1];
    journal.write({
      kind: 'result',
      ...this.#place(visit),
      outcome: 'skip',
      reason: variables.masker.mask(reason),
      row: chosen && describeWhen(chosen),
      request,
      captured: this.#show(captured),
      offersUndo: isLed || undefined,
    });
  }

  /** The run begins at this step, because the user has said so. */
  jump({ file, step }: StepVisit): void {
    this.#parts.journal.write({ kind: 'jump', file, step: step.id });
  }

  readonly halt = ({ kind, reason, step }: Halt): void => {
    this.early ??= { kind, step: step.id, reason: this.#parts.variables.masker.mask(reason) };
  };

  /** Notes that a background step has failed after it was recorded as passed. Returns false if it is none of this run's pages. */
  revise(report: StepReport): boolean {
    const visit = this.#ran.get(stepKey(report.file, report));
    if (visit) this.#parts.journal.write({ ...this.#describeResult(visit, report), isNote: true });
    return visit !== undefined;
  }

  #place(visit: StepVisit) {
    const { step, each, routed } = this.#parts.briefer.placeOf(visit);
    return { source: 'runner', file: visit.phase.file, step, each, routed } as const;
  }

  #describeResult(visit: StepVisit, report: StepReport): Omit<Result, 'at'> {
    const { masker } = this.#parts.variables;
    const { step } = visit;
    const { outcome, reason, row, byHand, durationMs, stdout = '', stderr = '' } = report;
    return {
      kind: 'result',
      ...this.#place(visit),
      outcome: outcome === 'error' ? 'unjudged' : outcome,
      reason: reason && masker.mask(reason),
      row: row?.when,
      offersUndo: this.#parts.isLed || undefined,
      command: masker.maskKnown(step.code),
      output: shortenOutput(masker.mask(stdout)),
      details: {
        title: step.title,
        line: step.span.line,
        class: classOf(step),
        language: step.language === 'shell' ? undefined : step.language,
        action: row?.action,
        byHand,
        durationMs: Math.round(durationMs),
        stderr: shortenOutput(masker.mask(stderr)),
      },
    };
  }

  #show(values: Values): Values | undefined {
    const { variables } = this.#parts;
    const shown = Object.entries(values).map(([name, one]) => [name, variables.shown(name, one)]);
    return shown.length > 0 ? Object.fromEntries(shown) : undefined;
  }

  async #describeChange(turn: RecordedTurn): Promise<Pick<Result, 'change' | 'undoes'>> {
    const { walk, phase, step, undoes, undoNames, read, listExported } = turn;
    const { program, state } = walk;
    if (undoes !== undefined) return { undoes: undoes.change.at };
    if (program.source.undoneSteps || phase.kind !== 'steps' || !isChange(step)) return {};
    const unnamed = step.undo ? listExported().filter((name) => !undoNames.includes(name)) : [];
    const names = [...undoNames, ...unnamed.filter((name) => program.written.has(name))];
    // What a step has loaded from elsewhere may be a secret.
    const lost = unnamed.filter((name) => !program.written.has(name));
    const values = mapBindings(await read(names), (name, value) =>
      this.#isOpen(name, value) ? value : withheld,
    );
    return { change: { at: state.clock, values, ...(lost.length > 0 && { lost }) } };
  }

  /**
   * A value that a step has computed may be a secret that nobody has listed. It is written only if the page spells it out,
   * or if the walk cannot be replayed without it: as the list of a loop, or as the parameter of a procedure.
   */
  async #describeShell(
    { step: { code }, walk: { program }, read }: RecordedTurn,
    { changed, unknown = [] }: RanStep,
  ): Promise<Result['shell']> {
    const { functions = [], directory, variables: assigned = new Map() } = changed ?? {};
    const isNeeded = (name: string) => program.lists.has(name) || program.handed.has(name);
    const isSpelledOut = (name: string, value: string): boolean =>
      ['', '"', "'"].some((quote) => code.includes(`${name}=${quote}${value}`));
    const values = {
      ...Object.fromEntries([...assigned].map(([name, value]) => [name, value ?? null])),
      // This has all elements of an array.
      ...(await read([...assigned.keys()].filter(isNeeded))),
      ...Object.fromEntries(unknown.map((name) => [name, null])),
    };
    if (Object.keys(values).length + functions.length === 0 && directory === undefined)
      return undefined;
    return {
      variables: mapBindings(values, (name, value) =>
        (isNeeded(name) || isSpelledOut(name, value)) && this.#isOpen(name, value) ? value : null,
      ),
      functions: [...functions],
      directory: directory && this.#parts.variables.masker.mask(directory),
    };
  }

  #isOpen(name: string, value: string): boolean {
    return this.#parts.variables.shown(name, value) === value;
  }
}
