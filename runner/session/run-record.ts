// Runs the steps of a led run and writes what happens to its journal. Shared by `guide` and `mcp`, so that one can
// resume the other.
import type { StepReport } from '../model/report.ts';
import { stepKey } from '../model/route.ts';
import type { Step } from '../model/runbook.ts';
import { classOf } from '../model/step-class.ts';
import type { Decided, EarlyEnd, Finished } from '../present/journal-entry.ts';
import { shortenOutput } from '../present/shorten.ts';
import type { RanStep, StepTurn } from '../run/step-controller.ts';
import { reportRow } from '../run/step-report.ts';
import type { Halt } from '../walk/draft.ts';
import type { Bindings } from '../walk/state.ts';
import type { Briefer } from './briefer.ts';
import { CheckpointWriter } from './checkpoint-writer.ts';
import type { JournalWriter } from './journal-file.ts';
import type { Variables } from './variables.ts';

export interface RecordParts {
  readonly journal: JournalWriter;
  readonly variables: Variables;
  readonly briefer: Briefer;
}

export class RunRecord {
  readonly #parts: RecordParts;
  /** By `stepKey`, the last turn in which a step ran. */
  readonly #ran = new Map<string, StepTurn>();
  readonly #checkpoints: CheckpointWriter;
  /** Why the page's steps have ended early, if they have. */
  early: EarlyEnd | undefined;

  constructor(parts: RecordParts) {
    this.#parts = parts;
    this.#checkpoints = new CheckpointWriter(parts.variables);
  }

  /** `row`: the one that the user has chosen. */
  async decide(
    turn: StepTurn,
    choice: Decided['choice'],
    reason?: string,
    { row, request }: { readonly row?: number } & Pick<Decided, 'request'> = {},
  ): Promise<void> {
    const { journal, variables, briefer } = this.#parts;
    const { step } = turn;
    const why = reason === undefined ? {} : { reason: variables.masker.mask(reason) };
    const place = { ...briefer.placeOf(turn), line: step.span.line };
    // A loop or another page may need what the user has typed.
    const typed = variables.takePending();
    if (Object.keys(typed).length > 0) await turn.inspect({ variables: typed, keepsLoss: true });
    const change =
      (choice === 'run' || choice === 'retry') && (await this.#checkpoints.describeChange(turn));
    const walk = await this.#checkpoints.describeWalk(turn);
    journal.write({
      kind: 'decided',
      ...place,
      choice,
      ...why,
      ...reportRow(step, row),
      ...(request && { request }),
      ...change,
      ...walk,
    });
  }

  readonly bind = (bindings: Bindings): void => {
    this.#parts.variables.follow(bindings);
    this.#parts.briefer.noteBindings(bindings);
  };

  readonly halt = ({ kind, reason, step }: Halt): void => {
    this.early ??= { kind, step: step.id, reason: this.#parts.variables.masker.mask(reason) };
  };

  /** For a background step that fails after it was recorded as passed. False: it is none of this run's pages. */
  revise(report: StepReport): boolean {
    const turn = this.#ran.get(stepKey(report.file, report));
    if (turn !== undefined) this.#finish(turn, report);
    return turn !== undefined;
  }

  /** The journal says that the step began before it does. */
  async run(turn: StepTurn, choice: 'run' | 'retry', signal: AbortSignal): Promise<RanStep> {
    const { variables, briefer } = this.#parts;
    const { step } = turn;
    const environment = briefer.environmentOf(step);
    await this.decide(turn, choice);
    this.#ran.set(stepKey(turn.phase.file, step), turn);
    const ran = await turn.run({ signal });
    for (const [name, value] of Object.entries(ran.captured))
      variables.note(name, value, 'capture');
    variables.overwrite(ran.changed?.variables ?? new Map());
    briefer.noteRun(step, ran);
    this.#finish(turn, ran.report, {
      ...this.#shellOf(step, ran),
      ...(await this.#checkpoints.describeChange(turn)),
      ...(Object.keys(environment).length > 0 && { environment }),
    });
    return ran;
  }

  #finish(
    turn: StepTurn,
    report: StepReport,
    state: Pick<Finished, 'shell' | 'environment' | 'change' | 'undoes'> = {},
  ): void {
    const { journal, variables, briefer } = this.#parts;
    const { step } = turn;
    const { title, risk, code } = step;
    const { outcome, reason, row, byHand, durationMs, stdout = '', stderr = '' } = report;
    journal.write({
      kind: 'finished',
      ...briefer.placeOf(turn),
      line: step.span.line,
      title,
      risk,
      class: classOf(step),
      code: variables.masker.maskKnown(code),
      outcome,
      ...(reason !== undefined && { reason: variables.masker.mask(reason) }),
      ...(row && { row }),
      ...(byHand && { byHand }),
      durationMs: Math.round(durationMs),
      stdout: shortenOutput(variables.masker.mask(stdout)),
      stderr: shortenOutput(variables.masker.mask(stderr)),
      ...state,
    });
  }

  /** A value that a step has computed may be a secret that nobody listed. One that stands in the page is none. */
  #shellOf({ code }: Step, { changed, unknown = [] }: RanStep): Pick<Finished, 'shell'> {
    const { variables } = this.#parts;
    const isPlain = (name: string, value: string): boolean =>
      ['', '"', "'"].some((quote) => code.includes(`${name}=${quote}${value}`)) &&
      variables.shown(name, value) === value;
    const assigned = [...(changed?.variables ?? [])].map(([name, value]) => [
      name,
      value !== undefined && isPlain(name, value) ? value : null,
    ]);
    for (const [name, value = ''] of changed?.variables ?? [])
      if (!isPlain(name, value)) this.#checkpoints.noteComputed(name, value);
    const entries = [...assigned, ...unknown.map((name) => [name, null])];
    const { functions = [], directory } = changed ?? {};
    if (entries.length === 0 && functions.length === 0 && directory === undefined) return {};
    const place = directory === undefined ? {} : { directory: variables.masker.mask(directory) };
    return { shell: { variables: Object.fromEntries(entries), functions, ...place } };
  }
}
