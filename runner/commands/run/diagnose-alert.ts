// `runbook run --alert FILE` without a path: follows the read-only steps of the alert's page on the live system.
import { findPage } from '../../cli/alert-page.ts';
import { alertNotes } from '../../cli/alert-values.ts';
import { describeEnvironment } from '../../cli/environment.ts';
import { exitCodes, judgeRun } from '../../cli/exit-code.ts';
import type { Io } from '../../cli/io.ts';
import { onlyPage, openPages } from '../../cli/open-pages.ts';
import { environmentOf, refusePages } from '../../cli/prepare-runs.ts';
import { refuseLabelsAsCode } from '../../cli/refuse-labels.ts';
import { refuseProblems, refuseUndeclared } from '../../cli/refuse-runs.ts';
import { chosenReporters, prepareReports } from '../../cli/report-choices.ts';
import { reportRun } from '../../cli/report-run.ts';
import { planningOptions } from '../../cli/select-runs.ts';
import { resolveTarget } from '../../cli/targets.ts';
import { UserError } from '../../errors.ts';
import { maskerOf } from '../../mask/plan-masker.ts';
import { isTeardown, type Plan } from '../../model/plan.ts';
import type { Step } from '../../model/runbook.ts';
import { classOf, describeClass } from '../../model/step-class.ts';
import { usedNames } from '../../model/used-names.ts';
import { planRun, planRuns } from '../../plan/plan-run.ts';
import type { AfterStepHook } from '../../run/after-step.ts';
import type { StepGate } from '../../run/context.ts';
import { runRunbooks } from '../../run/run.ts';
import { refuseShellSyntax } from '../mcp/plain-values.ts';
import type { RunCommandOptions } from './action.ts';
import { type NextValues, ticketMarkdown } from './ticket.ts';
import { withholdNextStep } from './withhold-next-step.ts';

const understood = ['alert', 'param', 'target', 'config', 'json', 'report', 'reporter'];

export async function diagnoseAlert(options: RunCommandOptions, io: Io): Promise<number> {
  refuseOthers(options);
  const { path } = await findPage(undefined, options, io);
  const opened = await openPages([path], { ...options, isLive: true }, io);
  if (await refusePages(opened, io)) return exitCodes.usage;
  const { config } = opened.settings;
  const { runbook, library } = onlyPage(opened, path);
  refuseUndeclared(opened.pages, options, true);
  const target = resolveTarget(options.target, config);
  const planning = { ...planningOptions(opened, options, { target, io }), drill: false, library };
  refuseProblems(planRuns(runbook, undefined, planning).problems);
  const plan = withHarmlessTeardown(planRun(runbook, undefined, planning));
  refuseShellSyntax(plan);
  refuseLabelsAsCode(plan, planning);
  const isPrinted = options.json || options.reporter?.some(({ file }) => file === undefined);
  const choices = chosenReporters(options, io).filter(
    ({ file }) => isPrinted || file !== undefined,
  );
  await prepareReports(choices, options, io);
  await io.stderr.write(alertNotes([plan], planning));
  const env = environmentOf(opened, io);
  const known = {
    values: plan.parameters,
    masker: maskerOf(plan, env),
    next: { values: {}, shell: {} } as NextValues,
  };
  const settle: AfterStepHook = ({ variables, verdict, masker }) => {
    Object.assign(known, { values: { ...variables, ...verdict.captured }, masker });
    return { verdict };
  };
  const events = runRunbooks([plan], {
    env,
    signal: io.signal,
    environment: describeEnvironment(io),
    gate: allowOnlyReading((next) => Object.assign(known, { next })),
    keepsOutput: true,
    settleFor: () => settle,
  });
  const report = await reportRun(events, choices, io);
  const [whole] = report.runbooks;
  const run =
    whole && (await withholdNextStep(whole, plan, { ...known.values, ...known.next.values }));
  if (!isPrinted && run !== undefined) {
    const mask = (text: string): string => known.masker.mask(text);
    const { labels = {} } = planning;
    const { values, next } = known;
    await io.stdout.write(
      ticketMarkdown({ plan, library, run, labels, values, next, mask, docs: config.docs }),
    );
  }
  const { code, reason } = judgeRun(report, {}, io.signal.aborted);
  if (reason !== undefined) await io.stderr.write(`${reason}\n`);
  return code;
}

function refuseOthers(options: RunCommandOptions): void {
  const other = Object.keys(options).find((name) => !understood.includes(name));
  if (other === undefined) return;
  throw new UserError(
    `\`--${other.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}\` needs a path: without one, \`--alert\` runs only the read-only steps of its page`,
  );
}

function isReadOnly(step: Step): boolean {
  return classOf(step) === 'read-only';
}

function allowOnlyReading(onStop: (next: NextValues) => void): StepGate {
  return async ({ step, values, read }) => {
    if (isReadOnly(step) && !step.isByHand) return undefined;
    onStop({ values, shell: await read(['PWD', ...usedNames(step)]) });
    return `Step \`${step.id}\` is ${describeClass(step)}, not read-only`;
  };
}

/** The gate is not asked about Teardown. */
function withHarmlessTeardown(plan: Plan): Plan {
  const phases = plan.phases.map((phase) =>
    isTeardown(phase)
      ? { ...phase, steps: phase.steps.filter((step) => isReadOnly(step) && !step.isByHand) }
      : phase,
  );
  return { ...plan, phases: phases.filter(({ steps }) => steps.length > 0) };
}
