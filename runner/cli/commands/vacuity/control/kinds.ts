// The two controls of a scenario: how each is planned and judged.
import type { RunbookReport } from '../../../../model/report.ts';
import { type ControlVerdict, judgeControl } from './judge-control.ts';
import { judgeHandOverControl } from './judge-hand-over.ts';
import { findExemption, planControl, type ScenarioPlan } from './plan-control.ts';
import { planHandOverControl } from './plan-hand-over.ts';

/** `idle`: the page does nothing. `hand-over`: it prints everything, and stops. */
export type ControlKind = 'idle' | 'hand-over';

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
    plan: planControl(plan),
    judge: judgeControl,
    exemption: findExemption(plan),
  };
  const dump = planHandOverControl(plan);
  if (dump === undefined) return [idle];
  return [idle, { kind: 'hand-over', plan: dump, judge: judgeHandOverControl }];
}
