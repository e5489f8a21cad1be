// Collects the edits of one page while its steps run, and the decisions that are left to the author.
import type { Expectation } from '../../../../model/expectation.ts';
import type { Runbook, Step } from '../../../../model/runbook.ts';
import type { Verdict } from '../../../../model/verdict.ts';
import { addSample, hasNoSample } from './add-sample.ts';
import { type Decision, Notes, type UpdateHint } from './notes.ts';
import { outline } from './outline.ts';
import { applyEdits, type Edit, type PageText, readPageText } from './page-text.ts';
import {
  findStep,
  firstReason,
  hidesSecret,
  isUnusable,
  judgeAlone,
  type StepSeen,
  secretReason,
  suits,
  varyingReason,
} from './step-seen.ts';
import type { UpdateTools } from './tools.ts';
import { type Sample, type Undecided, updateSample, wouldChange } from './update-sample.ts';

export interface StepSettled {
  readonly verdict: Verdict;
  /** Whether later steps can run, because all variables that they need from this one were captured. */
  readonly goesOn: boolean;
}

export interface UpdateOptions {
  /** Only update the samples of this step. Default: all steps. */
  readonly only?: string;
  /** Add samples to steps with output that have none. Default false. */
  readonly adds?: boolean;
}

export class PageUpdate {
  readonly #page: PageText;
  readonly #runbook: Runbook;
  readonly #tools: UpdateTools;
  readonly #options: UpdateOptions;
  #edits: readonly Edit[] = [];
  /** The page with all edits so far. */
  #changed: Runbook;
  /** Updated samples, as `step-id index`. */
  readonly #rewritten = new Map<string, Expectation['kind'] | 'added'>();
  readonly #notes = new Notes();
  readonly #stepOf = new WeakMap<Edit, string>();
  /** By step, its executions so far. */
  readonly #seen = new Map<string, StepSeen[]>();
  /** Steps whose executions need different samples. */
  readonly #varying = new Set<string>();
  /** Steps excluded by `only` whose samples do not match either. */
  readonly outdated = new Set<string>();

  /** `text` must not start with a byte order mark; `runbook` is its parsed form. */
  constructor(text: string, runbook: Runbook, tools: UpdateTools, options: UpdateOptions = {}) {
    this.#page = readPageText(text);
    this.#runbook = runbook;
    this.#changed = runbook;
    this.#tools = tools;
    this.#options = options;
  }

  /** Edits of the original text. */
  get edits(): readonly Edit[] {
    return this.#edits;
  }

  get text(): string {
    return applyEdits(this.#page.text, this.#edits);
  }

  get samplesRewritten(): number {
    return [...this.#rewritten.values()].filter((kind) => kind !== 'added').length;
  }

  get samplesAdded(): number {
    return this.#rewritten.size - this.samplesRewritten;
  }

  get decisions(): readonly Decision[] {
    return this.#notes.decisions;
  }

  get hints(): readonly UpdateHint[] {
    return this.#notes.hints;
  }

  /** Called after the last attempt of a step. */
  async settle(seen: StepSeen): Promise<StepSettled> {
    const current = findStep(this.#changed, seen.step.id);
    if (current === undefined) return { verdict: seen.verdict, goesOn: false };
    const verdict = this.#isRewritten(seen.step)
      ? await this.#tools.judge(current, seen.observation, seen.variables)
      : seen.verdict;
    if (verdict.outcome === 'pass') {
      if (this.#mayRewrite(seen.step) && this.#options.adds) await this.#add(seen);
      await this.#reconcile(seen);
      return { verdict, goesOn: true };
    }
    if (verdict.outcome !== 'fail') return { verdict, goesOn: false };
    // A background step is still running, so its output is incomplete, and its failure is not about the sample.
    if (seen.step.background !== undefined || isUnusable(verdict)) {
      const unanswered = verdict.mismatches.find(({ expectation }) => expectation === 'decision');
      const { span } = (unanswered && seen.step.decision) ?? seen.step;
      this.#decide(seen, span.line, unanswered?.message ?? firstReason(verdict));
      return { verdict, goesOn: false };
    }
    if (hidesSecret(seen)) {
      this.#decide(seen, seen.step.span.line, secretReason);
      // Later steps may print the secret, which is not known.
      return { verdict: seen.verdict, goesOn: false };
    }
    const isOpen = !this.#isRewritten(seen.step) && !this.#varying.has(seen.step.id);
    const rewritten = isOpen ? await this.#rewrite(seen) : undefined;
    await this.#reconcile(seen);
    const settled = rewritten ?? (await this.#conclude(this.#current(seen), seen));
    if (!isOpen && settled.verdict.outcome !== 'pass' && !this.#notes.hasDecision(seen.step))
      this.#decide(seen, seen.step.span.line, firstReason(settled.verdict));
    return settled;
  }

  /** Takes the step's new samples back unless they suit all of its executions. */
  async #reconcile(seen: StepSeen): Promise<void> {
    const { id, span } = seen.step;
    const all = this.#seen.get(id) ?? [];
    this.#seen.set(id, all);
    all.push(seen);
    if (all.length === 1 || !this.#isRewritten(seen.step)) return;
    const written = { step: this.#current(seen), text: this.text };
    const fits = await Promise.all(all.map((each) => suits(written, each, this.#tools)));
    if (!fits.includes(false)) return;
    this.#edits = this.#edits.filter((edit) => this.#stepOf.get(edit) !== id);
    this.#changed = this.#tools.readPage(this.text) ?? this.#runbook;
    for (const key of this.#rewritten.keys())
      if (key.startsWith(`${id} `)) this.#rewritten.delete(key);
    this.#varying.add(id);
    this.#notes.dropHints(seen.step);
    this.#decide(seen, span.line, varyingReason(seen.step));
  }

  async #rewrite(seen: StepSeen): Promise<StepSettled> {
    const before = { edits: this.#edits, changed: this.#changed };
    for (const [index, expectation] of seen.step.expectations.entries()) {
      const own = await judgeAlone(seen.step, expectation, seen, this.#tools);
      if (own.outcome === 'pass') continue;
      if (expectation.kind === 'text' || expectation.kind === 'json') {
        await this.#rewriteSample(seen, expectation, index);
      } else if (this.#mayRewrite(seen.step)) {
        const [mismatch] = own.mismatches;
        this.#decide(seen, (mismatch ?? expectation).span.line, firstReason(own));
      }
    }
    const settled = await this.#conclude(this.#current(seen), seen);
    if (!this.#mayRewrite(seen.step)) {
      this.outdated.add(seen.step.id);
      this.#edits = before.edits;
      this.#changed = before.changed;
    }
    return settled;
  }

  async #rewriteSample(seen: StepSeen, sample: Sample, index: number): Promise<void> {
    const update = updateSample(seen.step, sample, seen.observation, {
      page: this.#page,
      tools: this.#tools,
      variables: seen.variables,
      findSecrets: seen.findSecrets,
    });
    const isMine = this.#mayRewrite(seen.step);
    const decide = (undecided: readonly Undecided[]): void => {
      if (!isMine) return;
      for (const { line, reason } of undecided) this.#decide(seen, line, reason);
    };
    if (update.edits.length === 0) {
      const nothing = {
        line: sample.span.line,
        reason: 'The sample does not match, and no change to it would help',
      };
      return decide(update.undecided.length === 0 ? [nothing] : update.undecided);
    }
    const edits = [...this.#edits, ...update.edits];
    const changed = this.#readChanged(edits, `${seen.step.id} ${index}`);
    const step = changed === undefined ? undefined : findStep(changed, seen.step.id);
    const written = step?.expectations[index];
    const refusal =
      changed === undefined || written?.kind !== sample.kind
        ? 'The output cannot be written here without changing how the page is parsed'
        : await this.#refuse(seen, update.granting(written));
    if (refusal !== undefined || changed === undefined) {
      const reason = refusal ?? '';
      return decide([...update.undecided, { line: sample.span.line, reason }]);
    }
    decide(update.undecided);
    // If another update would change the sample again, the alignment is ambiguous, and the author must decide.
    const page = readPageText(applyEdits(this.#page.text, edits));
    const { variables, findSecrets, observation } = seen;
    const context = { page, tools: this.#tools, variables, findSecrets };
    if (update.undecided.length > 0 && wouldChange(step, written, observation, context)) return;
    this.#edits = edits;
    this.#changed = changed;
    if (!isMine) return;
    for (const edit of update.edits) this.#stepOf.set(edit, seen.step.id);
    this.#rewritten.set(`${seen.step.id} ${index}`, sample.kind);
    this.#notes.hint(seen, { line: sample.span.line, written: update.written }, this.#tools);
  }

  /** The reason why the updated sample must not be written. */
  async #refuse(seen: StepSeen, granted: Sample): Promise<string | undefined> {
    const { outcome } = await judgeAlone(seen.step, granted, seen, this.#tools);
    return outcome === 'pass' ? undefined : 'The sample cannot be rewritten to match';
  }

  /** Judges the step with the updated samples. */
  async #conclude(step: Step, seen: StepSeen): Promise<StepSettled> {
    const verdict = await this.#tools.judge(step, seen.observation, seen.variables);
    if (verdict.outcome === 'pass') return { verdict, goesOn: true };
    const captured: Record<string, string> = {};
    for (const expectation of step.expectations) {
      const own = await judgeAlone(step, expectation, seen, this.#tools);
      Object.assign(captured, own.captured);
    }
    // Only a step that passes has a row, and the steps below its table may be wrong for this output.
    const goesOn = !step.decision && step.captures.every((name) => Object.hasOwn(captured, name));
    return { verdict: { ...verdict, captured }, goesOn };
  }

  async #add(seen: StepSeen): Promise<void> {
    const { step } = seen;
    if (!hasNoSample(step) || step.mergesStderr || this.#rewritten.has(`${step.id} added`)) return;
    if (hidesSecret(seen) || step.decision !== undefined || this.#varying.has(step.id)) return;
    const added = addSample(step, seen.observation, this.#page, {
      tools: this.#tools,
      variables: seen.variables,
      findSecrets: seen.findSecrets,
    });
    if (added.kind === 'nothing') return;
    if (added.kind === 'impossible') return this.#decide(seen, step.span.line, added.reason);
    const edits = [...this.#edits, ...added.edits];
    const changed = this.#readChanged(edits, `${step.id} added`);
    const written = changed && findStep(changed, step.id);
    const verdict = written && (await this.#tools.judge(written, seen.observation, seen.variables));
    if (
      changed === undefined ||
      verdict?.outcome !== 'pass' ||
      written?.expectations.length === step.expectations.length
    ) {
      return this.#decide(seen, step.span.line, 'The output cannot be written below this step');
    }
    this.#edits = edits;
    this.#changed = changed;
    for (const edit of added.edits) this.#stepOf.set(edit, step.id);
    this.#rewritten.set(`${step.id} added`, 'added');
    this.#notes.hint(seen, { line: step.span.line, written: added.written }, this.#tools);
  }

  /** Undefined if the edits would change the meaning of the page outside of the sample. */
  #readChanged(edits: readonly Edit[], sample: string): Runbook | undefined {
    const changed = this.#tools.readPage(applyEdits(this.#page.text, edits));
    if (changed === undefined) return undefined;
    const samples = new Set([...this.#rewritten.keys(), sample]);
    return outline(changed, samples) === outline(this.#runbook, samples) ? changed : undefined;
  }

  #current({ step }: StepSeen): Step {
    return findStep(this.#changed, step.id) ?? step;
  }

  #mayRewrite({ id }: Step): boolean {
    return this.#options.only === undefined || this.#options.only === id;
  }

  #isRewritten({ id }: Step): boolean {
    return [...this.#rewritten.keys()].some((key) => key.startsWith(`${id} `));
  }

  #decide(seen: StepSeen, line: number, reason: string): void {
    const shown = hidesSecret(seen) ? secretReason : reason;
    this.#notes.decide(seen.step, { line, reason: shown }, seen.findSecrets);
  }
}
