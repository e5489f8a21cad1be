// The two controls of a scenario: how each is planned and judged.
import type { ControlKind } from '../../../model/plan.ts';
import type { RunbookReport } from '../../../model/report.ts';
import { type ControlVerdict, judgeControl } from './judge-control.ts';
import { judgeHandOverControl } from './judge-hand-over.ts';
import { findExemption, planControl, type ScenarioPlan } from './plan-control.ts';
import { planHandOverControl } from './plan-hand-over.ts';

export interface PlannedControl {
  readonly kind: ControlKind;
  readonly plan: ScenarioPlan;
  readonly judge: (report: RunbookReport) => ControlVerdict;
  /** Present if it needs no run. */
  readonly exemption?: ReturnType<typeof findExemption>;
}

export function planControls(plan: ScenarioPlan): readonly PlannedControl[] {
  const idle: PlannedControl = {
    kind: 'idle',
    plan: { ...planControl(plan), variant: 'idle' },
    judge: judgeControl,
    exemption: findExemption(plan),
  };
  const dump = planHandOverControl(plan);
  if (dump === undefined) return [idle];
  return [
    idle,
    { kind: 'hand-over', plan: { ...dump, variant: 'hand-over' }, judge: judgeHandOverControl },
  ];
}
