// Runs each control that a scenario needs, unless it has a stored verdict.

import type { PreparedRuns } from '../../../../project/runs/prepare-runs.ts';
import type { VacuityControl } from '../../../../results/report/vacuity-schema.ts';
import { runRunbooks } from '../../../../run/run.ts';
import { describeEnvironment } from '../../../../system/environment.ts';
import { type Io, wantsColor } from '../../../../system/io.ts';
import { Progress } from '../progress.ts';
import { type ControlVerdict, requireAnswer } from './judge-control.ts';
import { openKeptControls } from './kept-controls.ts';
import { type ControlKind, type PlannedControl, planControls } from './kinds.ts';
import { hasOutcome } from './plan-control.ts';
import { formatControl } from './print-controls.ts';

export interface ControlOptions {
  /** Default 1. */
  readonly jobs?: number;
  readonly json: boolean;
  readonly reuse?: boolean;
  readonly fresh?: boolean;
}

export type Controls = Readonly<Record<ControlKind, readonly VacuityControl[]>>;

export const noControls: Controls = { idle: [], 'hand-over': [] };

/** Those that need no run come first. */
export async function runControls(
  prepared: PreparedRuns,
  { jobs = 1, json, reuse, fresh = false }: ControlOptions,
  io: Io,
): Promise<Controls> {
  const planned = prepared.plans.filter(hasOutcome).flatMap(planControls);
  if (planned.length === 0) return noControls;
  const reuses = reuse ?? prepared.opened.settings.config.reuse;
  const store = reuses ? await openKeptControls(planned, prepared.opened.settings, io) : undefined;
  const progress = json ? undefined : new Progress(io);
  const controls: Record<ControlKind, VacuityControl[]> = { idle: [], 'hand-over': [] };
  const add = async ({ kind, plan }: PlannedControl, verdict: ControlVerdict) => {
    const control = { scenario: plan.scenario.file, file: plan.runbook.file, ...verdict };
    controls[kind].push(control);
    await progress?.print(formatControl(kind, control, wantsColor(io.stdout, io.env)));
  };
  const left: PlannedControl[] = [];
  for (const control of planned) {
    const kept = fresh ? undefined : store?.find(control);
    if (control.exemption) await add(control, { result: 'exempt', ...control.exemption });
    else if (kept) await add(control, { ...kept, reused: true });
    else left.push(control);
  }
  const plansToRun = left.map(({ plan }) => plan);
  const events = runRunbooks(plansToRun, {
    ...{ env: prepared.env, signal: io.signal, environment: describeEnvironment(io), jobs },
    settleFor: () => requireAnswer,
  });
  for await (const event of events) {
    await progress?.on(event);
    if (event.kind !== 'runbook-finished') continue;
    // Runs finish in the order of their plans.
    const control = left.shift();
    if (control === undefined) throw new Error('A run ended without a plan');
    const verdict = control.judge(event.report);
    store?.keep(control, verdict);
    await add(control, verdict);
  }
  return controls;
}
