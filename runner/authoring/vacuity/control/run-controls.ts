// Runs each control that a scenario needs, unless the record has a good one that still holds.

import { Engine } from '../../../engine/engine.ts';
import type { ControlKind } from '../../../model/plan.ts';
import type { PreparedRuns } from '../../../project/runs/prepare-runs.ts';
import type { VacuityControl } from '../../../results/report/vacuity-schema.ts';
import { type Io, wantsColor } from '../../../system/io.ts';
import { VacuityProgressLine } from '../progress.ts';
import { type ControlVerdict, requireAnswer } from './judge-control.ts';
import { type PlannedControl, planControls } from './kinds.ts';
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
  await using engine = new Engine({ ...prepared, plans: planned.map(({ plan }) => plan), io });
  const record = reuses && !fresh ? await engine.openRecord() : undefined;
  const progress = json ? undefined : new VacuityProgressLine(io);
  const controls: Record<ControlKind, VacuityControl[]> = { idle: [], 'hand-over': [] };
  const add = async ({ kind, plan }: PlannedControl, verdict: ControlVerdict) => {
    const control = { scenario: plan.scenario.file, file: plan.runbook.file, ...verdict };
    controls[kind].push(control);
    await progress?.print(formatControl(kind, control, wantsColor(io.stdout, io.env)));
  };
  const left: PlannedControl[] = [];
  for (const control of planned) {
    const report = await record?.findControl(control.plan);
    const kept = report && control.judge(report);
    if (control.exemption) await add(control, { result: 'exempt', ...control.exemption });
    else if (kept?.result === 'can-fail') await add(control, { ...kept, reused: true });
    else left.push(control);
  }
  const lead = { kind: 'nobody', settle: requireAnswer } as const;
  const runs = left.map(({ plan }) => ({ plan, lead }));
  for await (const event of engine.runAll(runs, { jobs })) {
    await progress?.on(event);
    if (event.kind !== 'runbook-finished') continue;
    // Runs finish in the order of their plans.
    const control = left.shift();
    if (control === undefined) throw new Error('A run ended without a plan');
    await add(control, control.judge(event.report));
  }
  return controls;
}
