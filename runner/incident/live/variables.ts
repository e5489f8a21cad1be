// Variables of a live run: parameters, captures and values set by the user. Keeps journal and shells up to date.

import { describeUnfit, listCapturing, validateValue } from '../../judge/validate-value.ts';
import type { Masker } from '../../mask/masker.ts';
import { hasMask } from '../../mask/secrets.ts';
import type { Plan } from '../../model/plan.ts';
import { listParametersOf } from '../../run/answers.ts';
import type { StepVisit } from '../../run/visit.ts';
import type { JournalWriter } from './journal/file.ts';

export class Variables {
  readonly #plan: Plan;
  readonly #journal: JournalWriter;
  /** The run must use the same one, so that each knows the secrets of the other. */
  readonly masker: Masker;
  readonly #values = new Map<string, string>();
  /** By value, the name of each secret that the operator has given. */
  readonly #given = new Map<string, string>();
  #pending: Record<string, string> = {};
  #onSet: ((name: string) => void) | undefined;

  /** Adds all secrets to `masker`. */
  constructor(plan: Plan, journal: JournalWriter, masker: Masker) {
    this.#plan = plan;
    this.#journal = journal;
    this.masker = masker;
  }

  /** Calls `listener` whenever the user sets a variable. */
  onSet(listener: (name: string) => void): void {
    this.#onSet = listener;
  }

  /** Follows what a step has assigned to the variables that are known here. */
  overwrite(assigned: ReadonlyMap<string, string | undefined>): void {
    for (const [name, value] of assigned) {
      if (value === undefined) this.#values.delete(name);
      else if (this.has(name)) this.restore({ [name]: value });
    }
  }

  isSecret(name: string): boolean {
    return this.#plan.secrets.includes(name);
  }

  /** Records a variable that the shells already have, but the journal does not. */
  note(name: string, value: string, source: 'parameter' | 'operator'): void {
    const isNew = this.#values.get(name) !== value;
    this.restore({ [name]: value });
    this.#noteGiven(name, value);
    if (!isNew) return;
    const { file } = this.#plan.runbook;
    this.#journal.write({ kind: 'value', file, name, value: this.shown(name, value), source });
  }

  /** Restores a value that the operator has given again, and that the journal has only masked. */
  restoreGiven(name: string, value: string): void {
    this.restore({ [name]: value });
    this.#noteGiven(name, value);
  }

  #noteGiven(name: string, value: string): void {
    if (hasMask(this.shown(name, value))) this.#given.set(value, name);
  }

  /** Returns the name under which the operator has given this secret, and would be asked for it again. */
  findGivenSecret(value: string): string | undefined {
    return this.#given.get(value);
  }

  /** Returns the parts of the value that `shown` hides. */
  listSecrets(name: string, value: string): readonly string[] {
    if (this.shown(name, value) !== this.masker.mask(value)) return [value];
    return this.masker.find(value).map(({ from, to }) => value.slice(from, to));
  }

  /** Restores variables that both the shells and the journal already have. */
  restore(values: Readonly<Record<string, string>>): void {
    for (const [name, value] of Object.entries(values)) {
      this.#values.set(name, value);
      if (this.isSecret(name)) this.masker.add(name, value);
    }
    this.masker.learnVariables(Object.entries(values));
  }

  /** Sets a variable for the next and all later steps. */
  set(name: string, value: string): void {
    this.note(name, value, 'operator');
    this.#pending[name] = value;
    this.#onSet?.(name);
  }

  /** Returns why the value does not suit the variable of that name on the visited page, if that is so. */
  refuse(name: string, value: string, { file, walk }: StepVisit): string | undefined {
    const declared = listParametersOf(this.#plan, file).find((each) => each.name === name);
    const parameter = declared ?? (this.isSecret(name) ? { type: 'secret' as const } : undefined);
    const placeholders = parameter ? [] : listCapturing(walk.program.listSteps(file), name);
    const wanted = validateValue(value, { parameter, placeholders });
    return wanted && describeUnfit(name, wanted);
  }

  /** Returns the variables that the shells do not have yet, and marks them as passed on. */
  takePending(): Readonly<Record<string, string>> {
    const pending = this.#pending;
    this.#pending = {};
    return pending;
  }

  has(name: string): boolean {
    return this.#values.has(name);
  }

  /** One line `NAME=value` each, in the order of their first use. */
  describe(): readonly string[] {
    return [...this.#values].map(([name, value]) => `${name}=${this.shown(name, value)}`);
  }

  /** Those that neither are a secret nor have one in them. */
  listOpen(): Readonly<Record<string, string>> {
    return Object.fromEntries(
      [...this.#values].filter(([name, value]) => this.shown(name, value) === value),
    );
  }

  /** Those of the variables that are no secrets. */
  shownOf(names: readonly string[]): Readonly<Record<string, string>> {
    const known = [...this.#values].filter(
      ([name]) => names.includes(name) && !this.isSecret(name),
    );
    return Object.fromEntries(known.map(([name, value]) => [name, this.shown(name, value)]));
  }

  shown(name: string, value: string): string {
    return this.isSecret(name) ? `[secret ${name}]` : this.masker.maskValue(name, value);
  }
}
