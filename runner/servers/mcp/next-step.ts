// What an assistant is told about a step before it names it.

import { describeUndo } from '../../incident/live/undo-notes.ts';
import { needsConsent } from '../../incident/log/obstacles.ts';
import { describeWhen } from '../../model/decision.ts';
import type { Plan } from '../../model/plan.ts';
import type { Step } from '../../model/runbook.ts';
import { classOf } from '../../model/step-class.ts';
import { decide, needsSecondPerson } from '../../run/consent.ts';
import type { StepTurn } from '../../run/step-controller.ts';

export function describeStep(step: Step, plan: Plan) {
  const rows = step.decision?.rows.map((row) => ({ when: describeWhen(row), action: row.title }));
  return {
    step: step.id,
    title: step.title,
    risk: step.risk,
    class: classOf(step),
    when_named: foretell(step, plan),
    ...(step.warning && { warning: step.warning }),
    commands: step.code,
    ...(step.isByHand && { by_hand: true }),
    ...(step.undo && { undo: step.undo.code }),
    ...(rows && { rows }),
  };
}

/** Says what the page and the policy alone make of the step. When it is named, its other obstacles are known too. */
function foretell(step: Step, plan: Plan): 'runs' | 'needs approval' | 'refused' | 'skipped' {
  if (step.skipReason !== undefined) return 'skipped';
  const decision = decide(step, plan);
  if (decision === 'refuse') return 'refused';
  const unconfirmed = decision === 'confirm' ? step : undefined;
  const ruling = { unconfirmed, needsSecondPerson: needsSecondPerson(step, plan) };
  return needsConsent(step, ruling) ? 'needs approval' : 'runs';
}

export function describeTurn(turn: StepTurn, plan: Plan) {
  const { step, phase, elements, rounds, undoes, masker } = turn;
  const each = Object.entries(rounds).map(([name, round]) => ({
    name,
    value: masker.maskValue(name, elements[name] ?? ''),
    ...round,
  }));
  return {
    ...describeStep(step, plan),
    page: phase.file,
    ...(each.length > 0 && { each }),
    ...(undoes && { undoes: undoes.change.step, note: describeUndo(turn) }),
  };
}

export type NextStep = ReturnType<typeof describeTurn>;
