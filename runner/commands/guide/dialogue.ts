// The prompts of a guided run, and the handling of the answers.

import type { StepReport } from '../../model/report.ts';
import type { Section, Step } from '../../model/runbook.ts';
import { classOf, isChange } from '../../model/step-class.ts';
import { safeLine } from '../../report/safe-lines.ts';
import type { Brief } from './briefer.ts';
import { briefingLines } from './page/briefing.ts';
import { type Choice, fullOutputLines, promptLines } from './page/screens.ts';
import type { SessionOptions } from './session-options.ts';
import type { Answer } from './terminal.ts';
import { wrapText } from './wrap-text.ts';

export type Gate =
  | { readonly kind: 'run' }
  /** The user has set a variable, so the question is another one. */
  | { readonly kind: 'changed' }
  | { readonly kind: 'skip'; readonly reason: string }
  | { readonly kind: 'quit' };

export type AfterFailure =
  | { readonly kind: 'retry' }
  | { readonly kind: 'leave'; readonly reason: string }
  | { readonly kind: 'quit' };

/** Thrown by a nested prompt when the user wants to quit. */
class Leaving extends Error {}

export class Dialogue {
  readonly #options: SessionOptions;
  readonly #skippedSections = new Map<Section, string>();
  /** Report of the last step that ran. */
  output: StepReport | undefined;

  constructor(options: SessionOptions) {
    this.#options = options;
  }

  /** The reason why this step's section is skipped; undefined if it is not. */
  sectionReason(step: Step): string | undefined {
    const section = this.#sectionOf(step);
    return section && this.#skippedSections.get(section);
  }

  /** Prompts until there is a valid answer. `isAgain`: the user has already chosen to retry. */
  async mayRun(
    step: Step,
    brief: Brief,
    { isAgain, mustAsk }: { readonly isAgain: boolean; readonly mustAsk: boolean },
  ): Promise<Gate> {
    const isAgreed = (this.#options.yesReadOnly || isAgain) && !mustAsk;
    if (isAgreed && !this.#needsConsent(step)) return { kind: 'run' };
    const isQuiet = classOf(step) === 'read-only' && !brief.isSurprising;
    const lines = briefingLines(isQuiet ? { ...brief, above: [], warnings: [] } : brief);
    const { yellow } = this.#options.look().colors;
    const shown = lines.flatMap((line) =>
      line.startsWith('!') ? this.wrapped(line).map((part) => yellow(part)) : [line],
    );
    await this.#say(...shown, ...(shown.length === 0 ? [] : ['']));
    return await this.#untilLeaving({ kind: 'quit' }, () => this.#gate(step, brief));
  }

  async afterFailure(step: Step): Promise<AfterFailure> {
    return await this.#untilLeaving<AfterFailure>({ kind: 'quit' }, async () => {
      const { look, prose } = this.#options;
      const choices: Choice[] = [
        { key: 'r', what: 'retry' },
        { key: 's', what: 'go on' },
        { key: 'v', what: 'variable' },
        { key: 'o', what: 'output' },
        ...(prose(look()).troubleshooting.length > 0
          ? [{ key: 't', what: 'troubleshooting' }]
          : []),
        { key: 'q', what: 'quit' },
      ];
      for (;;) {
        const key = await this.#choose(choices);
        if (key === 'r') return { kind: 'retry' };
        const reason = key === 's' ? await this.#reason() : undefined;
        if (reason === undefined) continue;
        await this.#askForCaptures([step]);
        await this.#say('');
        return { kind: 'leave', reason };
      }
    });
  }

  /** Shows the page's notes about a failure of this step, and the general troubleshooting section if there is room. */
  async tellFailure(step: Step): Promise<void> {
    const { look, prose, terminal } = this.#options;
    const { failureMode, troubleshooting } = prose(look());
    const about = failureMode(step.span.line);
    if (about.length > 0) await this.#say(...about, '');
    if (troubleshooting.length > 0 && troubleshooting.length + about.length < terminal.rows / 2) {
      await this.#say(...troubleshooting, '');
    }
  }

  wrapped(text: string): readonly string[] {
    return wrapText(text, this.#options.terminal.columns);
  }

  /** Asks for the captures of earlier steps when the run starts in the middle of the page. False: the user quits. */
  async askForCapturesAbove(startAt: Step): Promise<boolean> {
    const { steps, variables } = this.#options;
    const above = steps.slice(0, steps.indexOf(startAt)).flatMap(({ captures }) => captures);
    return await this.#untilLeaving(false, async () => {
      await this.#askForValues(above.filter((name) => !variables.has(name)));
      return true;
    });
  }

  #needsConsent(step: Step): boolean {
    return isChange(step) || this.#options.policy(step) !== 'run';
  }

  async #gate(step: Step, { missing }: Brief): Promise<Gate> {
    const rest = this.#restOfSection(step);
    const isForbidden = this.#options.policy(step) === 'refuse';
    const isLacking = missing.length > 0 && this.#needsConsent(step);
    if (isForbidden) await this.#tellRefusal(step);
    else if (isLacking) await this.#say(`To run it, first set ${missing.join(', ')} with \`v\`.`);
    const isRefused = isForbidden || isLacking;
    const isDestructive = classOf(step) === 'destructive' && !isRefused;
    const run = this.#runChoice(step);
    if (isDestructive) await this.#say(`This step is destructive. To run it, type \`${run.key}\`.`);
    const choices: Choice[] = [
      ...(isRefused ? [] : [run]),
      { key: 's', what: 'skip' },
      ...(rest.length > 1 ? [{ key: 'k', what: 'skip section' }] : []),
      { key: 'v', what: 'variable' },
      ...(this.output === undefined ? [] : [{ key: 'o', what: 'output' }]),
      { key: 'q', what: 'quit' },
    ];
    for (;;) {
      const key = await this.#choose(choices, run.key === 'y' ? { n: 's' } : {});
      if (key === run.key) return { kind: 'run' };
      if (key === 'v') return { kind: 'changed' };
      const reason = await this.#reason();
      if (reason === undefined) continue;
      const skipped = key === 'k' ? rest : [step];
      const section = this.#sectionOf(step);
      if (key === 'k' && section !== undefined) this.#skippedSections.set(section, reason);
      await this.#askForCaptures(skipped);
      await this.#say('');
      return { kind: 'skip', reason };
    }
  }

  #runChoice(step: Step): Choice {
    const { target } = this.#options;
    const where = target === undefined ? '' : ` on ${target}`;
    const what = `run${where}`;
    if (classOf(step) !== 'destructive') return { key: this.#needsConsent(step) ? 'y' : '', what };
    // A one-letter step name would clash with other answers.
    return { key: step.id.length === 1 ? `run ${step.id}` : step.id, what };
  }

  async #tellRefusal(step: Step): Promise<void> {
    const { target } = this.#options;
    const text = `The policy of \`${target}\` refuses ${classOf(step)} steps. To run them anyway, use \`--allow ${classOf(step)}\`.`;
    await this.#say(...this.wrapped(text));
  }

  /** Handles `output` and similar answers itself; returns any other, and `v` once a variable is set. `others`: aliases. */
  async #choose(
    choices: readonly Choice[],
    others: Readonly<Record<string, string>> = {},
  ): Promise<string> {
    const { look } = this.#options;
    for (;;) {
      const typed = await this.#ask(promptLines(choices, look()));
      const key = others[typed] ?? typed;
      if (!choices.some((choice) => choice.key === key)) await this.#tellUnknown(typed, choices);
      else if (key === 'q') throw new Leaving();
      else if (key === 'o') await this.#showOutput();
      else if (key === 'v') {
        if (await this.#setVariable()) return key;
      } else if (key === 't') {
        await this.#say(...this.#options.prose(look()).troubleshooting, '');
      } else return key;
    }
  }

  async #tellUnknown(typed: string, choices: readonly Choice[]): Promise<void> {
    const wanted = choices.map(({ key }) => (key === '' ? 'Enter' : `\`${key}\``));
    const list = `${wanted.slice(0, -1).join(', ')} or ${wanted.at(-1)}`;
    const what = typed === '' ? 'empty answer' : `answer \`${safeLine(typed)}\``;
    await this.#say(...this.wrapped(`Unexpected ${what}, expected ${list}; nothing was run.`));
  }

  async #showOutput(): Promise<void> {
    const { stdout = '', stderr = '', id = '' } = this.output ?? {};
    const { colors } = this.#options.look();
    await this.#say(colors.bold(`Output of ${id}`));
    await this.#say(...fullOutputLines(stdout, stderr, this.#options.look()), '');
  }

  /** Asks for the reason for the post-mortem. Undefined if none was given: then nothing is skipped. */
  async #reason(): Promise<string | undefined> {
    const reason = await this.#ask('Reason (press Enter to go back) › ');
    return reason === '' ? undefined : reason;
  }

  async #setVariable(): Promise<boolean> {
    const { variables } = this.#options;
    const { dim } = this.#options.look().colors;
    await this.#say(...variables.describe().map((text) => dim(`    ${safeLine(text)}`)));
    const typed = await this.#ask('Name (press Enter to go back) › ');
    const [, name, given] = /^([A-Za-z_]\w*)(?:=(.*))?$/.exec(typed) ?? [];
    if (typed === '') return false;
    if (name === undefined) {
      await this.#say(
        `Unexpected name \`${safeLine(typed)}\`, expected letters, digits and \`_\`.`,
      );
      return false;
    }
    const value = given ?? (await this.#askForValue(name, 'Value'));
    const refusal = variables.refuse(name, value);
    if (refusal !== undefined) await this.#say(...this.wrapped(`${refusal}.`));
    else variables.set(name, value);
    return refusal === undefined;
  }

  /** Later steps may need the variables that a skipped step would have captured. */
  async #askForCaptures(steps: readonly Step[]): Promise<void> {
    await this.#askForValues(steps.flatMap(({ captures }) => captures));
  }

  async #askForValues(names: readonly string[]): Promise<void> {
    for (const name of names) {
      const words = `${name}, which it would have set (press Enter to leave it unset)`;
      const value = await this.#askForValue(name, words);
      if (value !== '') this.#options.variables.set(name, value);
    }
  }

  async #askForValue(name: string, words: string): Promise<string> {
    return await this.#ask(`${words} › `, this.#options.variables.isSecret(name));
  }

  async #ask(prompt: string, hidden = false): Promise<string> {
    const answer: Answer = await this.#options.terminal.ask(prompt, { hidden });
    if (answer.kind === 'text') return answer.text;
    throw new Leaving();
  }

  async #untilLeaving<T>(left: T, work: () => Promise<T>): Promise<T> {
    try {
      return await work();
    } catch (error) {
      if (error instanceof Leaving) return left;
      throw error;
    }
  }

  #sectionOf(step: Step): Section | undefined {
    return this.#options.runbook.sections.find(({ steps }) =>
      steps.some(({ id }) => id === step.id),
    );
  }

  /** This step and the remaining ones of its section. */
  #restOfSection(step: Step): readonly Step[] {
    const { steps } = this.#options;
    const own = this.#sectionOf(step)?.steps ?? [];
    return steps
      .slice(steps.indexOf(step))
      .filter((other) => own.some(({ id }) => id === other.id));
  }

  async #say(...lines: readonly string[]): Promise<void> {
    if (lines.length > 0) await this.#options.terminal.print(`${lines.join('\n')}\n`);
  }
}
