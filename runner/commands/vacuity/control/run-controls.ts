// Runs the control of each scenario that needs one, and has no stored verdict.
import { describeEnvironment } from '../../../cli/environment.ts';
import { type Io, wantsColor } from '../../../cli/io.ts';
import { openVerdicts } from '../../../cli/open-verdicts.ts';
import type { PreparedRuns } from '../../../cli/prepare-runs.ts';
import type { VacuityControl } from '../../../report/vacuity-schema.ts';
import { runRunbooks } from '../../../run/run.ts';
import { Progress } from '../progress.ts';
import { judgeControl, requireAnswer } from './judge-control.ts';
import { findExemption, hasOutcome, planControl, type ScenarioPlan } from './plan-control.ts';
import { formatControl } from './print-controls.ts';

export interface ControlOptions {
  /** Default 1. */
  readonly jobs?: number;
  readonly json: boolean;
  readonly reuse?: boolean;
  readonly fresh?: boolean;
}

/** Those that need no run come first. */
export async function runControls(
  prepared: PreparedRuns,
  { jobs = 1, json, reuse, fresh = false }: ControlOptions,
  io: Io,
): Promise<readonly VacuityControl[]> {
  const plans = prepared.plans.filter(hasOutcome);
  if (plans.length === 0) return [];
  const reuses = reuse ?? prepared.opened.settings.config.reuse;
  const planned = new Map(plans.map((plan) => [plan, planControl(plan)]));
  const store = reuses
    ? openVerdicts({ ...prepared, plans: [...planned.values()] }, fresh, io)
    : undefined;
  const progress = json ? undefined : new Progress(io);
  const controls: VacuityControl[] = [];
  const add = async (plan: ScenarioPlan, verdict: Omit<VacuityControl, 'scenario' | 'file'>) => {
    const control = { scenario: plan.scenario.file, file: plan.runbook.file, ...verdict };
    controls.push(control);
    await progress?.print(formatControl(control, wantsColor(io.stdout, io.env)));
  };
  const left: ScenarioPlan[] = [];
  for (const [plan, control] of planned) {
    const exemption = findExemption(plan);
    const kept = store?.find(control);
    if (exemption) await add(plan, { result: 'exempt', ...exemption });
    else if (kept) await add(plan, { ...judgeControl(kept), reused: true });
    else left.push(control);
  }
  const events = runRunbooks([...left], {
    ...{ env: prepared.env, signal: io.signal, environment: describeEnvironment(io), jobs },
    settleFor: () => requireAnswer,
  });
  for await (const event of events) {
    await progress?.on(event);
    if (event.kind !== 'runbook-finished') continue;
    // Runs finish in the order of their plans.
    const plan = left.shift();
    if (plan === undefined) throw new Error('A run ended without a plan');
    const verdict = judgeControl(event.report);
    store?.keep(plan, verdict.result === 'can-fail' ? event.report : undefined);
    await add(plan, verdict);
  }
  await store?.close();
  return controls;
}
