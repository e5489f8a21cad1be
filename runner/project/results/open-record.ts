// Connects a command that runs tests with the records: it keeps each run, and holds scenarios to their recorded ends.
import { join, relative } from 'node:path';
import type { Plan } from '../../model/plan.ts';
import { hasFinished, hasPassed, type RunbookReport } from '../../model/report.ts';
import { routedSteps } from '../../model/route.ts';
import type { RunInputs } from '../../model/run-inputs.ts';
import { listAuditSteps } from '../../model/scenario.ts';
import { digest } from '../../page/digests.ts';
import {
  addToLocalRecord,
  type LocalRun,
  localRecordFolder,
} from '../../results/files/local-record.ts';
import { readRecordedEnds } from '../../results/files/recorded-ends.ts';
import { describeInputs, listDifferences, type Surroundings } from '../../results/record/inputs.ts';
import { holds, type JudgedTest } from '../../results/record/judge.ts';
import { mayCall } from '../../results/record/may-call.ts';
import { summarizeRuns } from '../../results/record/summarize.ts';
import { runbookReportSchema } from '../../results/report/report-schema.ts';
import { isReusable } from '../../run/reused-verdicts.ts';
import type { RunOptions } from '../../run/run.ts';
import { describeEnvironment } from '../../system/environment.ts';
import type { Io } from '../../system/io.ts';
import type { LoadedConfig } from '../config/config.ts';
import { recordsOutput } from '../config/runbook-config.ts';
import { createLocator, findRecordPlace, judgePlans } from './judge-pages.ts';
import { type Snapshot, watchSurroundings } from './surroundings.ts';

export interface RecordUse {
  /** Whether the runs are no whole tests, as with `--step`. Only their failures count then. Default: they are. */
  readonly isPartial?: boolean;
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
  #hasJudged = false;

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
  }

  /** Says for each plan whether a recorded run can stand in for it. */
  judge(): readonly JudgedTest[] {
    const { surroundingsOf, problem } = this.#before;
    if (problem !== undefined) throw problem;
    this.#hasJudged = true;
    const locate = createLocator(this.#settings.folder, this.#io.cwd);
    const question = { locate, surroundingsOf, isForPlan: true };
    return judgePlans(this.#plans, findRecordPlace(this.#settings), question);
  }

  /** The options with which `runRunbooks` updates the record. It does not repeat those of `reused` that hold. */
  connect(reused: readonly JudgedTest[] = []): Partial<RunOptions> {
    const { config, folder: root } = this.#settings;
    const { isPartial, acceptEnds } = this.#use;
    const hasEnds = config.record !== undefined && this.#plans.some(({ scenario }) => scenario);
    // A damaged record is reported before anything runs, also if ends are to be accepted.
    const ends = hasEnds ? readRecordedEnds(config.record, { root, cwd: this.#io.cwd }) : undefined;
    const tests = new Map(reused.map((test) => [test.plan, test]));
    return {
      tracing: recordsOutput(config) ? 'output' : 'digests',
      keepsExamples: config.site?.examples === true,
      // A part of a page has no end that could be compared.
      recordedEndsOf: isPartial || acceptEnds ? undefined : ends,
      record: {
        keep: (plan, report) => this.keep(plan, report),
        findPass: (plan) => this.#findPass(tests.get(plan)),
      },
    };
  }

  /** Resolves to the report with its inputs. */
  async keep(plan: Plan, given: RunbookReport): Promise<RunbookReport> {
    if (!hasFinished(given) || (this.#use.isPartial && hasPassed(given))) return given;
    const report = { ...given, inputs: this.#describeRun(plan, given) };
    const { config, folder: root } = this.#settings;
    const { cwd } = this.#io;
    const place = { root, cwd, keepsOutput: recordsOutput(config) };
    const reusable = isReusable(report) ? { system: this.#describeSystem(), report } : undefined;
    try {
      for (const run of summarizeRuns(
        { runbooks: [report], environment: this.#environment },
        place,
      ))
        await addToLocalRecord(root, { ...run, reusable });
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code === undefined) throw error;
      const folder = relative(cwd, join(root, localRecordFolder));
      this.#notes.add(`\`${folder}\` could not be written (${code}), so it lacks these runs`);
    }
    return report;
  }

  /** Says what has kept runs out of the record. */
  async close(): Promise<void> {
    for (const note of this.#notes) await this.#io.stderr.write(`note: ${note}\n`);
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

  /** The report of a run does not suit an edited page, even if the run holds. */
  #findPass(test: JudgedTest | undefined): RunbookReport | undefined {
    const [run] = test && holds(test) ? test.runs : [];
    const { reusable }: Partial<LocalRun> = run?.isEdited === false ? run.recorded : {};
    if (reusable?.system !== this.#describeSystem()) return undefined;
    return runbookReportSchema.safeParse(reusable.report).data;
  }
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
