// `runbook plan`: shows everything that the runs of one page would do, in order.

import { UserError } from '../../../errors.ts';
import { maskPlan } from '../../../mask/mask-report.ts';
import { maskerOf } from '../../../mask/plan-masker.ts';
import type { Plan, PlannedPhase } from '../../../model/plan.ts';
import type { AllowedClass } from '../../../model/policy.ts';
import { planRun } from '../../../plan/plan-run.ts';
import { unsetVariables } from '../../../plan/unset-variables.ts';
import { findDiagnosticsSite } from '../../../project/config/diagnostics-site.ts';
import { resolveTarget } from '../../../project/config/targets.ts';
import { onlyPage, openPages, type PageOptions } from '../../../project/pages/open-pages.ts';
import {
  countSeverities,
  onlyErrors,
  printDiagnostics,
  summarize,
} from '../../../project/pages/print-diagnostics.ts';
import { checkUntested } from '../../../project/pages/untested.ts';
import { formatPlan } from '../../../project/runs/format-plan.ts';
import { planPage } from '../../../project/runs/plan-page.ts';
import { plannedValues } from '../../../project/runs/planned-values.ts';
import { environmentOf } from '../../../project/runs/prepare-runs.ts';
import {
  refuseIdleRollback,
  refuseProblems,
  refuseUndeclared,
} from '../../../project/runs/refuse-runs.ts';
import { type PlanningOptions, planningOptions } from '../../../project/runs/select-runs.ts';
import { limitToStep } from '../../../project/runs/step-limit.ts';
import { decide } from '../../../run/consent.ts';
import { exitCodes } from '../../../system/exit-code.ts';
import { type Io, wantsColor } from '../../../system/io.ts';

export interface PlanCommandOptions extends PageOptions, PlanningOptions {
  readonly json: boolean;
  readonly step?: string;
  readonly allow?: readonly AllowedClass[];
}

export async function planCommand(
  path: string,
  options: PlanCommandOptions,
  io: Io,
): Promise<number> {
  const opened = await openPages([path], options, io);
  const { diagnostics, sources } = opened;
  const target = resolveTarget(options.target, opened.settings.config, options.allow);
  if (countSeverities(diagnostics).errors > 0) {
    await printDiagnostics(onlyErrors(diagnostics), sources, {
      output: io.stderr,
      env: io.env,
      docs: findDiagnosticsSite(opened.settings),
    });
    const color = wantsColor(io.stderr, io.env);
    await io.stderr.write(`${summarize(diagnostics, sources.size, color)}, there is no plan\n`);
    return exitCodes.usage;
  }
  const page = onlyPage(opened, path);
  if (page.runbook.runbook === undefined) {
    throw new UserError(
      `Unexpected page \`${path}\` without a \`runbook:\` key, expected a runbook`,
      'reference pages never run, and fixtures run only with their runbooks',
    );
  }
  refuseUndeclared([page], options, target !== undefined);
  refuseIdleRollback([page], options, target);
  const planning = planningOptions(opened, options, { target, io });
  const { plans: own, scenarios, problems } = planPage(page, planning);
  // All scenarios of a page follow the same steps, so they are shown only when one is named.
  const isNamed = scenarios.some(({ scenario }) => scenario?.file === path);
  const asRead = () => [
    planRun(page.runbook, undefined, {
      ...planning,
      library: page.library,
      isLive: true,
      local: true,
    }),
  ];
  const all = isNamed ? scenarios : page.needsScenario ? asRead() : own;
  const plans = options.step === undefined ? all : [limitToStep(all, options.step)];
  const print = options.json ? asJson : asText;
  const env = environmentOf(opened, io);
  const masked = plans.map((plan) => maskPlan(plan, maskerOf(plan, env)));
  await io.stdout.write(
    print(masked, {
      color: wantsColor(io.stdout, io.env),
      valuesOf: (plan) => plannedValues(plan, planning, problems),
    }),
  );
  const untested = checkUntested(own);
  if (untested) await io.stderr.write(`note: ${untested.message}\nhint: ${untested.hint}\n`);
  // The plan is printed before the error, because it shows what the missing values are needed for.
  refuseProblems([...problems, ...plans.flatMap(unsetVariables)]);
  return exitCodes.pass;
}

interface Printing {
  readonly color: boolean;
  readonly valuesOf: (plan: Plan) => ReturnType<typeof plannedValues>;
}

function asText(plans: readonly Plan[], { color, valuesOf }: Printing): string {
  return plans
    .map((plan) =>
      formatPlan(plan, { values: valuesOf(plan), decide: (step) => decide(step, plan) }, color),
    )
    .join('\n');
}

function asJson(plans: readonly Plan[], { valuesOf }: Printing): string {
  // In this document `decision` is that of the policy, so the table of a step is called `table`.
  const judged = <Part extends Pick<PlannedPhase, 'steps'>>(part: Part, plan: Plan) => ({
    ...part,
    steps: part.steps.map((step) => ({
      ...step,
      table: step.decision,
      decision: decide(step, plan),
    })),
  });
  const shown = plans.map((plan) => ({
    ...plan,
    values: valuesOf(plan),
    phases: plan.phases.map((phase) => judged(phase, plan)),
    ...(plan.route && {
      route: {
        ...plan.route,
        courses: Object.fromEntries(
          Object.entries(plan.route.courses).map(([key, course]) => [key, judged(course, plan)]),
        ),
      },
    }),
  }));
  return `${JSON.stringify({ schema: 1, plans: shown }, null, 2)}\n`;
}
