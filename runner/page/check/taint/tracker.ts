// Taint tracking for the steps of one run: finds a label or captured output that a step would run as code.
import type { Step } from '../../../model/runbook.ts';
import type { Exposure, OutsideValue } from './hazard.ts';
import { type Injection, isOneMark, Marks } from './marks.ts';
import { Shell } from './shell.ts';
import { walkCode } from './walker.ts';

export class TaintTracker {
  readonly #marks = new Marks();
  #shell = new Shell(this.#marks);

  /** Without an origin, the value is the page's or the operator's own. */
  set(name: string, value: string, origin?: OutsideValue['origin']): void {
    this.#shell.set(name, origin ? this.#marks.add({ name, value, origin }) : value);
  }

  /** Whether the page or the operator has written this text into the variable. */
  isSpelledOut(name: string, text: string): boolean {
    return this.#shell.get(name)?.some((element) => element.includes(text)) === true;
  }

  /** Lets the elements of the step's loops stand for any element of their lists. */
  enterLoops({ each = [] }: Step): void {
    for (const { element, list, only } of each)
      if (only === undefined)
        this.#shell.set(element, this.#marks.split(this.#shell.get(list)?.join(' ') ?? '') || '_');
  }

  /** Variables that hold an outside value, or some part of one, and nothing else. */
  listCopies(): readonly string[] {
    return [...this.#shell.variables]
      .filter(
        ([name, texts]) =>
          /^[A-Za-z_]\w*$/.test(name) && !this.#shell.arrays.has(name) && isOneMark(texts.join('')),
      )
      .map(([name]) => name);
  }

  /** Notes the value that such a variable really has. */
  narrow(name: string, value: string): void {
    const text = this.#shell.get(name)?.join('') ?? '';
    this.#shell.set(
      name,
      this.#marks.copy(text, ({ quotings }) => (quotings ? {} : { value, isCut: false })),
    );
  }

  /** A step with an injection does not run, so it leaves the variables as they were. */
  follow(step: Step): Injection | undefined {
    const { language, command, isByHand, skipReason } = step;
    const code = language === 'shell' ? step.code : command;
    if (code === undefined || isByHand || skipReason !== undefined) return undefined;
    const shell = this.#shell.fork();
    walkCode(code, shell);
    const { injection } = this.#marks;
    this.#marks.injection = undefined;
    if (injection === undefined) this.#shell = shell;
    return injection;
  }
}

/** Returns the places at which the code hands this variable to a program that could read it as code, each once. */
export function listExposures(code: string, name: string): readonly Exposure[] {
  const marks = new Marks();
  const shell = new Shell(marks);
  shell.set(name, marks.add({ name, value: '_', origin: 'label' }));
  walkCode(code, shell);
  return [...new Map(marks.exposures.map((each) => [JSON.stringify(each), each])).values()];
}

export function describeInjection({ name, hazard, reader }: Injection, step: Step) {
  return {
    message: `Unexpected ${hazard} in the value of \`${name}\`, expected plain text: in step \`${step.id}\`, \`${reader}\` would read it as code`,
    hint: `check where the value comes from; a page passes any text safely as an argument, or to another shell as \`"$(printf %q "$${name}")"\``,
  };
}
