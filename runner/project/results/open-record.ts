// Connects the engine with the records: it keeps each run, and holds scenarios to their recorded ends.

import { join, relative } from 'node:path';
import { isUserError } from '../../errors.ts';
import { isControl, type Plan } from '../../model/plan.ts';
import type { RecordedEnd } from '../../model/recorded-end.ts';
import type { RunInputs } from '../../model/report.ts';
import { hasFinished, hasPassed, type RunbookReport } from '../../model/report.ts';
import { routedSteps } from '../../model/route.ts';
import { listAuditSteps } from '../../model/scenario.ts';
import { digest } from '../../page/digests.ts';
import { defaultRecord, readRecords } from '../../results/files/committed-record.ts';
import {
  addLocalControl,
  addToLocalRecord,
  type LocalRun,
  localRecordFolder,
  readLocalControls,
  readLocalRecord,
} from '../../results/files/local-record.ts';
import { readRecordedEnds } from '../../results/files/recorded-ends.ts';
import { nameTestOf } from '../../results/record/edited-pages.ts';
import { isRecordedPass, nameTest, type RecordedRun } from '../../results/record/format.ts';
import { describeInputs, listDifferences, type Surroundings } from '../../results/record/inputs.ts';
import { controlHolds, holds, type JudgedTest } from '../../results/record/judge.ts';
import { mayCall } from '../../results/record/may-call.ts';
import { compareRuns, orderAfter } from '../../results/record/order.ts';
import { summarizeRuns } from '../../results/record/summarize.ts';
import type { RunbookContext } from '../../run/context.ts';
import { isReusable } from '../../run/reused-verdicts.ts';
import { timestamp } from '../../run/timestamp.ts';
import { describeEnvironment } from '../../system/environment.ts';
import type { Io } from '../../system/io.ts';
import type { LoadedConfig } from '../config/config.ts';
import { recordsOutput } from '../config/runbook-config.ts';
import { createLocator, findRecordPlace, judgePlans } from './judge-pages.ts';
import { type Snapshot, watchSurroundings } from './surroundings.ts';

export interface RecordUse {
  readonly acceptEnds?: boolean | undefined;
}

export class OpenedRecord {
  readonly #settings: LoadedConfig;
  readonly #plans: readonly Plan[];
  readonly #use: RecordUse;
  readonly #io: Io;
  readonly #look: (plans: readonly Plan[]) => Snapshot;
  readonly #before: Snapshot;
  readonly #environment: Readonly<Record<string, string>>;
  readonly #notes = new Set<string>();
  readonly #listEnds: ((plan: Plan) => readonly RecordedEnd[]) | undefined;
  readonly #passes = new Map<Plan, RunbookReport | undefined>();
  #hasJudged = false;
  #committed: readonly RecordedRun[] | undefined;

  /** Reads the inputs now, before a run can change them. Runs on a target are no tests, and are never kept. */
  static async open(settings: LoadedConfig, plans: readonly Plan[], use: RecordUse, io: Io) {
    if (plans.some(({ target }) => target !== undefined)) return undefined;
    return new OpenedRecord(settings, plans, use, io, await watchSurroundings(settings, io));
  }

  private constructor(
    settings: LoadedConfig,
    plans: readonly Plan[],
    use: RecordUse,
    io: Io,
    look: (plans: readonly Plan[]) => Snapshot,
  ) {
    this.#settings = settings;
    this.#plans = plans;
    this.#use = use;
    this.#io = io;
    this.#look = look;
    this.#before = look(plans);
    this.#environment = describeEnvironment(io);
    const { config, folder: root } = settings;
    // A damaged record is reported now, also if ends are to be accepted.
    if (config.record !== undefined && plans.some(({ scenario }) => scenario))
      this.#listEnds = readRecordedEnds(config.record, { root, cwd: io.cwd });
  }

  /** Says for each plan whether a recorded run can stand in for it. */
  judge(): readonly JudgedTest[] {
    const surroundingsOf = this.#rely();
    const locate = createLocator(this.#settings.folder, this.#io.cwd);
    const question = { locate, surroundingsOf, isForPlan: true };
    return judgePlans(this.#plans, findRecordPlace(this.#settings), question);
  }

  /** Those of these tests that hold are then reported, and not executed. */
  async reuse(tests: readonly JudgedTest[]): Promise<void> {
    for (const test of tests) this.#passes.set(test.plan, await this.#readPass(test));
  }

  /** Returns what a run has to collect for the record, and the ends that it is held to. */
  describeNeeds(plan: Plan): Pick<RunbookContext, 'tracing' | 'keepsExamples' | 'recordedEnds'> {
    if (plan.variant !== undefined) return {};
    const { config } = this.#settings;
    return {
      tracing: recordsOutput(config) ? 'output' : 'digests',
      keepsExamples: config.site?.examples === true,
      recordedEnds: this.listEnds(plan),
    };
  }

  listEnds(plan: Plan): readonly RecordedEnd[] {
    return this.#use.acceptEnds ? [] : (this.#listEnds?.(plan) ?? []);
  }

  /** Resolves to the inputs of the run, if it counts. Of a trial, only a failure does. */
  async keep(plan: Plan, given: RunbookReport): Promise<RunInputs | undefined> {
    if (!hasFinished(given) || (plan.variant === 'trial' && hasPassed(given))) return undefined;
    const inputs = this.#describeRun(plan, given);
    try {
      await this.#write(plan, given, inputs);
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code === undefined) throw error;
      const folder = relative(this.#io.cwd, join(this.#settings.folder, localRecordFolder));
      this.#notes.add(`\`${folder}\` could not be written (${code}), so it lacks these runs`);
    }
    return inputs;
  }

  /** Returns the report that stands in for a reused test. */
  findPass(plan: Plan): RunbookReport | undefined {
    return this.#passes.get(plan);
  }

  /** Resolves to the report of the control's last run, if that still holds. */
  async findControl(plan: Plan): Promise<RunbookReport | undefined> {
    const surroundings = this.#rely()(plan);
    const controls = readLocalControls(this.#settings.folder, this.#nameTest(plan));
    const kept = controls.find(({ kind }) => kind === plan.variant);
    if (kept === undefined || !controlHolds(plan, kept.inputs, surroundings)) return undefined;
    return await parseReport(kept.report);
  }

  /** Says what has kept runs out of the record. */
  listNotes(): readonly string[] {
    return [...this.#notes].map((note) => `note: ${note}`);
  }

  /** The report of a run that holds does not suit an edited page. */
  async #readPass(test: JudgedTest): Promise<RunbookReport | undefined> {
    const [run] = holds(test) ? test.runs : [];
    const { reusable }: Partial<LocalRun> = run?.isEdited === false ? run.recorded : {};
    if (reusable?.system !== this.#describeSystem()) return undefined;
    return await parseReport(reusable.report);
  }

  /** Returns the inputs for a caller who relies on the record, and throws if they could not be read. */
  #rely(): Snapshot['surroundingsOf'] {
    const { surroundingsOf, problem } = this.#before;
    if (problem !== undefined) throw problem;
    this.#hasJudged = true;
    return surroundingsOf;
  }

  #nameTest(plan: Plan): string {
    return nameTestOf(plan, createLocator(this.#settings.folder, this.#io.cwd));
  }

  async #write(plan: Plan, given: RunbookReport, inputs: RunInputs): Promise<void> {
    const { config, folder: root } = this.#settings;
    if (isControl(plan)) {
      const control = { kind: plan.variant, inputs, report: given };
      return await addLocalControl(root, this.#nameTest(plan), control);
    }
    const report = { ...given, inputs };
    const place = { root, cwd: this.#io.cwd, keepsOutput: recordsOutput(config) };
    const reusable = isReusable(report) ? { system: this.#describeSystem(), report } : undefined;
    for (const run of summarizeRuns({ runbooks: [report], environment: this.#environment }, place))
      await addToLocalRecord(root, { ...orderAfter(run, this.#listEarlier(run)), reusable });
  }

  /** Returns the recorded runs of the test that this one must outrank, also if the clock has been set back since. */
  #listEarlier(run: RecordedRun): readonly RecordedRun[] {
    const { config, folder: root } = this.#settings;
    const test = nameTest(run);
    const local = readLocalRecord(root, [test]);
    if (isRecordedPass(run)) {
      // A run that has begun after this one, and has ended before it, is the newer one.
      const now = { startedAt: timestamp() };
      return local.filter((other) => compareRuns(other, now) > 0);
    }
    // The committed record may be large, so only a failure looks into it.
    this.#committed ??= readCommittedRuns(config.record ?? defaultRecord, root);
    return [...this.#committed, ...local].filter((other) => nameTest(other) === test);
  }

  #describeRun(plan: Plan, report: RunbookReport): RunInputs {
    const before = this.#before.surroundingsOf(plan);
    const isSteady = isSame(before, this.#look([plan]).surroundingsOf(plan));
    const problem = isSteady ? this.#before.problem?.message : 'An input changed during the run';
    if (problem !== undefined && this.#isRelied())
      this.#notes.add(`${problem}, so the record cannot tell whether it holds`);
    return describeInputs(plan, [report.file, ...Object.keys(report.linked ?? {})], {
      ...before,
      files: isSteady ? before.files : undefined,
      commands: keepCalled(before.commands, plan, report),
    });
  }

  /** Many pages write into the caller's folder. That matters only to a caller who relies on the record. */
  #isRelied(): boolean {
    const { inputs, record, site } = this.#settings.config;
    return this.#hasJudged || (inputs ?? record ?? site) !== undefined;
  }

  #describeSystem(): string {
    const { config, folder } = this.#settings;
    const { versions, platform, arch } = process;
    const options = [relative(folder, this.#io.cwd), config.site?.examples, recordsOutput(config)];
    return digest([versions.node, platform, arch, options]);
  }
}

/** A damaged record outranks nothing, and whoever judges it is told so. */
function readCommittedRuns(pattern: string, root: string): readonly RecordedRun[] {
  try {
    return readRecords(pattern, root).flatMap(({ runs }) => runs);
  } catch (error) {
    if (isUserError(error)) return [];
    throw error;
  }
}

/** The schema takes longer to load than a short page takes to run, and most runs reuse nothing. */
async function parseReport(stored: unknown): Promise<RunbookReport | undefined> {
  const { runbookReportSchema } = await import('../../model/schemas/report.ts');
  return runbookReportSchema.safeParse(stored).data;
}

function isSame(one: Surroundings, other: Surroundings): boolean {
  return one.files === other.files && listDifferences(one.commands, other.commands).length === 0;
}

/** Returns the commands that the run's steps, or their undos, may have called. */
function keepCalled(commands: Surroundings['commands'], plan: Plan, { steps }: RunbookReport) {
  const reached = new Set(
    steps.filter(({ outcome }) => outcome !== 'skip').map((step) => `${step.file} ${step.id}`),
  );
  const standIn = { file: plan.scenario?.file, steps: plan.scenario?.standIn ?? [] };
  const code = [...plan.phases, ...routedSteps(plan.route), standIn]
    .flatMap(({ file, steps }) => steps.filter(({ id }) => reached.has(`${file} ${id}`)))
    .concat(listAuditSteps(plan))
    .map((step) => `${step.code}\n${step.undo?.code ?? ''}`)
    .join('\n');
  const names = Object.keys(commands);
  return Object.fromEntries(
    Object.entries(commands).filter(([name]) => mayCall(code, name, names)),
  );
}
