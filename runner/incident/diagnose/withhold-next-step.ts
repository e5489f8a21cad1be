// A ticket must not offer a command to paste that would run captured output as code.
import type { Plan } from '../../model/plan.ts';
import type { RunbookReport } from '../../model/report.ts';
import { routedSteps, stepKey } from '../../model/route.ts';
import { InjectionGuard } from '../../run/values/injection-guard.ts';

/** If the next step is such a command, returns the run with the reason in place of its hand-over. */
export async function withholdNextStep(
  run: RunbookReport,
  plan: Plan,
  values: Readonly<Record<string, string>>,
): Promise<RunbookReport> {
  const { handOver, ...rest } = run;
  if (handOver?.kind !== 'consent') return run;
  const steps = new Map(
    [...plan.phases, ...routedSteps(plan.route)].flatMap(({ file, steps: own }) =>
      own.map((step) => [stepKey(file, step), step] as const),
    ),
  );
  const guard = new InjectionGuard(plan);
  for (const report of run.steps) {
    const step = steps.get(stepKey(report.file, report));
    const reason =
      step && (await guard.refuse({ kind: report.phase }, step, { ...values, ...report.each }));
    if (report.file === handOver.file && report.id === handOver.step)
      return reason === undefined ? run : { ...rest, reason };
  }
  return run;
}
