// What an assistant is told about a step before it names it.

import { describeUndo } from '../../incident/live/undo-notes.ts';
import { describeWhen } from '../../model/decision.ts';
import type { Step } from '../../model/runbook.ts';
import { classOf } from '../../model/step-class.ts';
import type { StepTurn } from '../../run/step-controller.ts';
import type { StepGate } from './step-gate.ts';

export function describeStep(step: Step, gate: StepGate) {
  const rows = step.decision?.rows.map((row) => ({ when: describeWhen(row), action: row.title }));
  return {
    step: step.id,
    title: step.title,
    risk: step.risk,
    class: classOf(step),
    when_named: gate.decisionFor(step),
    ...(step.warning && { warning: step.warning }),
    commands: step.code,
    ...(step.isByHand && { by_hand: true }),
    ...(step.undo && { undo: step.undo.code }),
    ...(rows && { rows }),
  };
}

export function describeTurn(turn: StepTurn, gate: StepGate) {
  const { step, phase, elements, rounds, undoes, masker } = turn;
  const each = Object.entries(rounds).map(([name, round]) => ({
    name,
    value: masker.maskValue(name, elements[name] ?? ''),
    ...round,
  }));
  return {
    ...describeStep(step, gate),
    page: phase.file,
    ...(each.length > 0 && { each }),
    ...(undoes && { undoes: undoes.change.step, note: describeUndo(turn) }),
  };
}

export type NextStep = ReturnType<typeof describeTurn>;
