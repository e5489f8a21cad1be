// The questions of a guided run: before a step, and after one whose result needs a decision.

import type { StepReport } from '../../model/report.ts';
import type { Section, Step } from '../../model/runbook.ts';
import { classOf, isChange } from '../../model/step-class.ts';
import type { Destination } from '../../plan/walk/seek.ts';
import { safeLine, safeLines } from '../../results/report/safe-lines.ts';
import { decide, describeRefusal, findStepAhead } from '../../run/consent.ts';
import type { StepTurn } from '../../run/step-controller.ts';
import type { Brief } from '../live/briefer.ts';
import { mayRequestUndo } from '../live/undo-notes.ts';
import { wrapText } from '../live/wrap-text.ts';
import type { Hold } from '../log/holds/way.ts';
import { briefingLines, fillIn } from '../screens/briefing.ts';
import type { Choice } from '../screens/screens.ts';
import { chooseQuestion, type GoingBack, offerGoingBack } from './earlier-answers.ts';
import { Prompts } from './prompts.ts';
import type { SessionOptions } from './session-options.ts';

export type Gate =
  | GoingBack
  | { readonly kind: 'run' }
  /** The user has set a variable or overridden a hold, so the question is another one. */
  | { readonly kind: 'changed' }
  | { readonly kind: 'skip'; readonly reason: string }
  | { readonly kind: 'quit' };

export type AfterFailure =
  | GoingBack
  | { readonly kind: 'retry' }
  | {
      readonly kind: 'leave';
      readonly reason: string;
      readonly chosen?: ChosenRow | { readonly request: 'undo' | 'reenter' };
    }
  | { readonly kind: 'escalate' }
  | { readonly kind: 'quit' };

interface Occasion {
  /** The user has already chosen to retry. */
  readonly isAgain: boolean;
  readonly mustAsk: boolean;
  /** The questions whose answers the user may change instead. */
  readonly earlier: readonly Destination[];
}

interface ChosenRow {
  readonly row: number;
  readonly captured: Readonly<Record<string, string>>;
}

const goOnAnyway: Choice = { key: 'anyway', what: 'continue, which the journal notes' };

export class Dialogue {
  /** Whether the run has come to a step that it may not execute. */
  hasRefused = false;
  readonly #options: SessionOptions;
  readonly #skippedSections = new Map<Section, string>();
  readonly #prompts: Prompts;
  #isConfirmed: boolean;

  constructor(options: SessionOptions) {
    this.#options = options;
    this.#prompts = new Prompts(options);
    this.#isConfirmed = options.isConfirmed;
  }

  /** Report of the last step that ran. */
  set output(report: StepReport) {
    this.#prompts.output = report;
  }

  /** The reason why this step's section is skipped; undefined if it is not. */
  sectionReason(turn: StepTurn): string | undefined {
    const section = this.#sectionOf(turn);
    return section && this.#skippedSections.get(section);
  }

  /** Prompts until there is a valid answer. */
  async mayRun(
    turn: StepTurn,
    brief: Brief,
    { isAgain, mustAsk, earlier }: Occasion,
  ): Promise<Gate> {
    const { step } = turn;
    const isAgreed = (this.#options.yesReadOnly || isAgain) && !mustAsk;
    if (isAgreed && !this.#needsConsent(step)) return { kind: 'run' };
    const isQuiet = classOf(step) === 'read-only' && !brief.isSurprising && !step.isByHand;
    const told = step.isByHand ? { ...brief, values: {} } : brief;
    const lines = briefingLines(isQuiet ? { ...told, above: [], warnings: [] } : told);
    if (step.isByHand)
      await this.#say(
        ...safeLines(fillIn(step.code, brief.values)).map((line) => `    ${line}`),
        '',
      );
    const { yellow } = this.#options.look().colors;
    const shown = lines.flatMap((line) =>
      line.startsWith('!') ? this.wrapped(line).map((part) => yellow(part)) : [line],
    );
    await this.#say(...shown, ...(shown.length === 0 ? [] : ['']));
    return await this.#prompts.untilLeaving({ kind: 'quit' }, () =>
      this.#gate(turn, brief, earlier),
    );
  }

  async afterFailure(turn: StepTurn, earlier: readonly Destination[]): Promise<AfterFailure> {
    const { look, prose, briefer } = this.#options;
    const { step, phase } = turn;
    const { troubleshooting } = prose.around(phase.file, briefer.stepsAround(turn), look());
    this.#prompts.troubleshooting = troubleshooting;
    const rows = (step.decision?.rows ?? []).map((_, index) => `${index + 1}`);
    const choices: Choice[] = [
      { key: 'r', what: 'retry' },
      ...(rows.length > 0
        ? [
            { key: 'c', what: 'choose a row' },
            { key: 'e', what: 'escalate' },
          ]
        : []),
      ...(mayRequestUndo(turn, true) ? [{ key: 'u', what: 'undo' }] : []),
      ...offerGoingBack(earlier),
      { key: 's', what: 'go on' },
      { key: 'v', what: 'variable' },
      { key: 'o', what: 'output' },
      ...(troubleshooting.length > 0 ? [{ key: 't', what: 'hints' }] : []),
      { key: 'q', what: 'quit' },
    ];
    return await this.#prompts.untilLeaving<AfterFailure>({ kind: 'quit' }, async () => {
      for (;;) {
        const key = await this.#prompts.choose(choices);
        if (key === 'r') return { kind: 'retry' };
        if (key === 'u') return { kind: 'leave', reason: 'To undo', chosen: { request: 'undo' } };
        if (key === 'e') return { kind: 'escalate' };
        const back = key === 'b' && (await chooseQuestion(earlier, this.#prompts));
        if (back) return back;
        const chosen = key === 'c' ? await this.#askForRow(step, rows) : undefined;
        const reason = key === 's' || chosen ? await this.#prompts.reason() : undefined;
        if (reason === undefined) continue;
        await this.#prompts.askForCaptures([step]);
        await this.#say('');
        return this.#leave(reason, chosen);
      }
    });
  }

  /** Undefined: follow the row that matches now. `row`: the one of the remedy, if the page still has it. */
  async aboutOpenRemedy(
    { step, walk }: StepTurn,
    { action, lastStep }: Readonly<Record<'action' | 'lastStep', string>>,
    row: number | undefined,
  ): Promise<AfterFailure | undefined> {
    const text = `Another row matches now, but “${action}” was left at step \`${lastStep}\`, and its remaining steps have not run.`;
    await this.#say(...this.wrapped(safeLine(text)));
    const choices: Choice[] = [
      ...(row === undefined ? [] : [{ key: 'b', what: 'back into it' }]),
      { key: 'f', what: 'follow the row that matches' },
      { key: 'o', what: 'output' },
      { key: 'q', what: 'quit' },
    ];
    return await this.#prompts.untilLeaving<AfterFailure | undefined>(
      { kind: 'quit' },
      async () => {
        while ((await this.#prompts.choose(choices)) === 'b') {
          const reason = 'To finish what was begun before';
          if (walk.state.suspended)
            return { kind: 'leave', reason, chosen: { request: 'reenter' } };
          const chosen = await this.#withCaptures(step, row ?? -1);
          if (chosen !== undefined) return this.#leave(reason, chosen);
        }
        return undefined;
      },
    );
  }

  wrapped(text: string): readonly string[] {
    return wrapText(text, this.#options.terminal.columns);
  }

  /** Asks for the captures of earlier steps when the run starts in the middle of the page. False: the user quits. */
  async askForCapturesAbove(startAt: Step): Promise<boolean> {
    const { steps, variables } = this.#options;
    const above = steps.slice(0, steps.indexOf(startAt)).flatMap(({ captures }) => captures);
    return await this.#prompts.untilLeaving(false, async () => {
      await this.#prompts.askForValues(above.filter((name) => !variables.has(name)));
      return true;
    });
  }

  #leave(reason: string, chosen: ChosenRow | undefined): AfterFailure {
    for (const [name, value] of Object.entries(chosen?.captured ?? {}))
      this.#options.variables.set(name, value);
    return { kind: 'leave', reason, ...(chosen && { chosen }) };
  }

  async #askForRow(step: Step, numbers: readonly string[]): Promise<ChosenRow | undefined> {
    const typed = await this.#prompts.ask(
      `Row, 1 to ${numbers.length} (press Enter to go back) › `,
    );
    if (numbers.includes(typed)) return await this.#withCaptures(step, numbers.indexOf(typed));
    if (typed !== '')
      await this.#say(`Unexpected row \`${safeLine(typed)}\`, expected its number.`);
    return undefined;
  }

  /** Asks for what the row would have captured: an older value may be about something else. */
  async #withCaptures({ decision }: Step, row: number): Promise<ChosenRow | undefined> {
    const captured: Record<string, string> = {};
    for (const name of decision?.rows[row]?.captures ?? []) {
      const words = `${name}, which the row would have set (press Enter to go back)`;
      const value = await this.#prompts.askForValue(name, words);
      const refusal = value === '' ? undefined : this.#options.variables.refuse(name, value);
      if (refusal !== undefined) await this.#say(...this.wrapped(`${refusal}.`));
      if (value === '' || refusal !== undefined) return undefined;
      captured[name] = value;
    }
    return { row, captured };
  }

  /** A run whose main path needs no confirmation gets it at the first remedy that does. */
  async #confirm(turn: StepTurn): Promise<boolean> {
    const { target, plan } = this.#options;
    const isNeeded = turn.isRouted
      ? (await findStepAhead(turn, plan, 'confirm')) !== undefined
      : decide(turn.step, plan) === 'confirm';
    if (this.#isConfirmed || !isNeeded) return true;
    this.#isConfirmed = (await this.#prompts.ask(`Type \`${target}\` to run › `)) === target;
    if (!this.#isConfirmed) await this.#say('That is not the name of the target; nothing was run.');
    return this.#isConfirmed;
  }

  #needsConsent(step: Step): boolean {
    return isChange(step) || step.isByHand === true || decide(step, this.#options.plan) !== 'run';
  }

  async #gate(turn: StepTurn, brief: Brief, earlier: readonly Destination[]): Promise<Gate> {
    const { step } = turn;
    const rest = this.#restOfSection(turn);
    const isRefused = await this.#tellObstacle(turn, brief);
    const holds = isRefused ? [] : this.#options.holds.list(turn);
    const run = holds.length > 0 ? goOnAnyway : this.#runChoice(step);
    if (holds.length > 0) await this.#tellHolds(holds);
    else if (classOf(step) === 'destructive' && !isRefused && !step.isByHand)
      await this.#say(`This step is destructive. To run it, type \`${run.key}\`.`);
    const choices: Choice[] = [
      ...(isRefused ? [] : [run]),
      ...offerGoingBack(earlier),
      { key: 's', what: 'skip' },
      ...(rest.length > 1 ? [{ key: 'k', what: 'skip section' }] : []),
      { key: 'v', what: 'variable' },
      ...(this.#prompts.output === undefined ? [] : [{ key: 'o', what: 'output' }]),
      { key: 'q', what: 'quit' },
    ];
    for (;;) {
      const key = await this.#prompts.choose(choices, run.key === 'y' ? { n: 's' } : {});
      if (key === run.key && holds.length > 0) {
        this.#options.holds.override(turn, holds);
        return { kind: 'changed' };
      }
      if (key === run.key && (await this.#confirm(turn))) return { kind: 'run' };
      if (key === 'v') return { kind: 'changed' };
      if (key === 'b') return (await chooseQuestion(earlier, this.#prompts)) ?? { kind: 'changed' };
      const reason = key === run.key ? undefined : await this.#prompts.reason();
      if (reason === undefined) continue;
      return await this.#skip(turn, key === 'k', reason);
    }
  }

  async #skip(turn: StepTurn, isSection: boolean, reason: string): Promise<Gate> {
    const section = this.#sectionOf(turn);
    if (isSection && section !== undefined) this.#skippedSections.set(section, reason);
    await this.#prompts.askForCaptures(isSection ? this.#restOfSection(turn) : [turn.step]);
    await this.#say('');
    return { kind: 'skip', reason };
  }

  /** Says why the step cannot run at all, and returns whether there is such a reason. */
  async #tellObstacle(turn: StepTurn, { missing, obstacle }: Brief): Promise<boolean> {
    const { step } = turn;
    const refused = await findStepAhead(turn, this.#options.plan, 'refuse');
    const isLacking = missing.length > 0 && this.#needsConsent(step);
    if (refused) await this.#tellRefusal(refused, step);
    else if (obstacle) await this.#say(...this.wrapped(safeLine(`${obstacle}.`)));
    else if (isLacking) await this.#say(`To run it, first set ${missing.join(', ')} with \`v\`.`);
    return Boolean(refused ?? obstacle) || isLacking;
  }

  async #tellHolds(holds: readonly Hold[]): Promise<void> {
    const { yellow } = this.#options.look().colors;
    const lines = this.wrapped(this.#options.holds.describe(holds).join(' '));
    await this.#say(...lines.map((line) => yellow(line)));
  }

  #runChoice(step: Step): Choice {
    if (step.isByHand) return { key: 'done', what: 'when you have done it' };
    const { target } = this.#options;
    const where = target === undefined ? '' : ` on ${target}`;
    const what = `run${where}`;
    if (classOf(step) !== 'destructive') return { key: this.#needsConsent(step) ? 'y' : '', what };
    // A one-letter step name would clash with other answers.
    return { key: step.id.length === 1 ? `run ${step.id}` : step.id, what };
  }

  async #tellRefusal(step: Step, current: Step): Promise<void> {
    this.hasRefused = true;
    await this.#say(...this.wrapped(`${describeRefusal(step, this.#options.plan, current)}.`));
  }

  /** Only the main path has sections that can be skipped. */
  #sectionOf(turn: StepTurn): Section | undefined {
    const { runbook, briefer } = this.#options;
    if (briefer.placeOf(turn).routed) return undefined;
    return runbook.sections.find(({ steps }) => steps.some(({ id }) => id === turn.step.id));
  }

  /** This step and the remaining ones of its section. None in a loop, where steps above it are still to come. */
  #restOfSection(turn: StepTurn): readonly Step[] {
    const { steps } = this.#options;
    const own = turn.step.each ? [] : (this.#sectionOf(turn)?.steps ?? []);
    return steps
      .slice(steps.indexOf(turn.step))
      .filter((other) => own.some(({ id }) => id === other.id));
  }

  async #say(...lines: readonly string[]): Promise<void> {
    if (lines.length > 0) await this.#options.terminal.print(`${lines.join('\n')}\n`);
  }
}
