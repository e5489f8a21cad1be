// The one entrance to the engine. It takes a plan and whoever gives the orders, and derives the lock, the journal and
// the record from them, so that no caller can leave one out.
import type { LiveOptions, LiveRequest } from '../incident/live/live-request.ts';
import type { RunEvent } from '../model/event.ts';
import type { Plan } from '../model/plan.ts';
import type { OpenedPages } from '../project/pages/open-pages.ts';
import { OpenedRecord } from '../project/results/open-record.ts';
import { environmentOf } from '../project/runs/prepare-runs.ts';
import type { PlanRunner, RunbookContext, RunbookResult } from '../run/context.ts';
import { reuseVerdict } from '../run/reused-verdicts.ts';
import { type Executor, type Schedule, scheduleRuns } from '../run/run.ts';
import { runPlan } from '../run/run-plan.ts';
import { runWithRetries } from '../run/run-with-retries.ts';
import { describeEnvironment } from '../system/environment.ts';
import type { Io } from '../system/io.ts';
import { HiddenFailures } from './hidden-failures.ts';
import type { Lead, Nobody, UnattendedLead } from './lead.ts';
import { runReadOnly } from './read-only.ts';

/** What all runs of one command have in common. */
export interface Workplace {
  readonly opened: OpenedPages;
  /** All that may run, so that the record can read their inputs before the first one changes them. */
  readonly plans: readonly Plan[];
  /** The variables of the shells. Default: the caller's, with those of the config. */
  readonly env?: Readonly<Record<string, string>>;
  readonly options?: LiveOptions & { readonly acceptEnds?: boolean | undefined };
  readonly io: Io;
}

type Listener = Partial<Pick<RunbookContext, 'emit' | 'signal' | 'alone'>>;

export class Engine implements AsyncDisposable {
  readonly #workplace: Workplace;
  readonly #env: Readonly<Record<string, string>>;
  /** What the unattended live runs have left behind. It is printed last, where nobody overlooks it. */
  readonly #aftermath: string[] = [];
  #opening: Promise<OpenedRecord | undefined> | undefined;
  #record: OpenedRecord | undefined;

  constructor(workplace: Workplace) {
    this.#workplace = workplace;
    this.#env = workplace.env ?? environmentOf(workplace.opened, workplace.io);
  }

  async run(plan: Plan, lead: Lead, listener: Listener = {}): Promise<RunbookResult> {
    const { emit = () => undefined, signal = this.#workplace.io.signal } = listener;
    const context = { env: this.#env, emit, signal, alone: listener.alone };
    switch (lead.kind) {
      case 'nobody':
        return await this.#runUnattended(plan, lead, context);
      case 'diagnosis':
        return await runWithRetries(plan, 0, context, () => runReadOnly(plan, lead, context));
      case 'trainee':
        if (plan.target !== undefined) throw new Error('An exercise has no target');
        return await runPlan(plan, context, lead.act);
      case 'person':
      case 'assistant': {
        const { runAttended } = await import('./live-runs.ts');
        const request = { ...this.#request(plan, lead.kind, lead.place), found: lead.found };
        return await runAttended(request, lead, context);
      }
    }
  }

  /** Runs several plans, and emits their events and one report. It does not repeat a test that the record may reuse. */
  async *runAll(
    runs: readonly { readonly plan: Plan; readonly lead: UnattendedLead }[],
    schedule: Partial<Schedule> = {},
  ): AsyncGenerator<RunEvent, void, void> {
    const { io } = this.#workplace;
    const env = this.#env;
    const leads = new Map(runs.map(({ plan, lead }) => [plan, lead]));
    const plans = runs.map(({ plan }) => plan);
    // A damaged record is reported before anything runs.
    if (runs.some(({ lead }) => lead.kind === 'nobody')) await this.openRecord();
    const executor: Executor = {
      reuse: (plan, emit) => reuseVerdict(plan, { record: this.#record, env }, emit),
      run: (plan, listener) => {
        const lead = leads.get(plan);
        if (lead === undefined) throw new Error('The schedule has started an unknown plan');
        return this.run(plan, lead, listener);
      },
    };
    const environment = schedule.environment ?? describeEnvironment(io);
    yield* scheduleRuns(plans, { env, signal: io.signal, ...schedule, environment }, executor);
  }

  /** Resolves to undefined if the plans are no tests. */
  async openRecord(): Promise<OpenedRecord | undefined> {
    const { opened, plans, options, io } = this.#workplace;
    const use = { acceptEnds: options?.acceptEnds };
    this.#opening ??= OpenedRecord.open(opened.settings, plans, use, io);
    this.#record = await this.#opening;
    return this.#record;
  }

  /** Says what the live runs have left behind, and what has kept tests out of the record. */
  async [Symbol.asyncDispose](): Promise<void> {
    const lines = [...this.#aftermath, ...(this.#record?.listNotes() ?? [])];
    if (lines.length > 0) await this.#workplace.io.stderr.write(`${lines.join('\n')}\n`);
  }

  async #runUnattended(plan: Plan, lead: Nobody, base: RunbookContext): Promise<RunbookResult> {
    const { kind: _, retries = 0, ...hooks } = lead;
    const context = { ...base, ...hooks };
    if (plan.target !== undefined) {
      // Tests never need this module, and they must start quickly.
      const { runUnattendedLive } = await import('./live-runs.ts');
      const request = this.#request(plan, 'nobody', plan.target.name);
      const runOnce: PlanRunner = () =>
        runUnattendedLive(request, context, (lines) => this.#aftermath.push(...lines));
      return await runWithRetries(plan, retries, context, runOnce);
    }
    const record = await this.openRecord();
    if (record === undefined) return await runWithRetries(plan, retries, context, runPlan);
    const hidden = new HiddenFailures();
    const settle = lead.settle && hidden.watch(lead.settle);
    const ofTest = { ...context, ...record.describeNeeds(plan), settle };
    const result = await runWithRetries(plan, retries, ofTest, runPlan);
    const inputs = await record.keep(plan, hidden.reveal(result.report));
    return inputs === undefined ? result : { ...result, report: { ...result.report, inputs } };
  }

  #request(plan: Plan, lead: LiveRequest['lead'], place: string): LiveRequest {
    const { opened, options = {}, io } = this.#workplace;
    return { plan, opened, env: this.#env, lead, place, options, io };
  }
}
