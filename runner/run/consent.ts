// What the policy decides about a step where its plan would run it. A test may do anything, a target has a policy,
// and the caller's own shell takes changes only with `local: true`. Commands ask beforehand, so that they can refuse a
// whole page or ask a person, and `RunState` asks again before it executes any step.

import { isTest, mayChange, type Plan, type PlannedTarget } from '../model/plan.ts';
import {
  type AllowedClass,
  type PolicyDecision,
  policyOf,
  readApprovalRules,
  strictest,
} from '../model/policy.ts';
import { routedSteps } from '../model/route.ts';
import type { Step } from '../model/runbook.ts';
import { classOf, describeClass } from '../model/step-class.ts';
import { onlyReads } from '../page/check/changes/only-reads.ts';
import { listStepsAhead } from '../plan/walk/steps-ahead.ts';
import type { StepTurn } from './step-controller.ts';
import type { StepVisit } from './visit.ts';

export interface JudgedStep {
  readonly step: Step;
  readonly file: string;
  readonly decision: PolicyDecision;
}

export function decide(step: Step, plan: Plan): PolicyDecision {
  const classes = classesOf(step);
  if (classes.length === 0 || step.skipReason !== undefined || step.isByHand) return 'run';
  if (plan.target !== undefined) {
    const policy = policyOf(plan.target.policy);
    return strictest(...classes.map((name) => policy[name]));
  }
  if (isTest(plan) || plan.isLocal) return 'run';
  return classOf(step) === 'unclassed' && onlyReads(step) ? 'run' : 'refuse';
}

/** Whether a colleague must approve the step before it runs on a live system. */
export function needsSecondPerson(step: Step, plan: Plan): boolean {
  if (isTest(plan) || step.skipReason !== undefined || step.isByHand) return false;
  if (step.needsSecondPerson) return true;
  const { secondPerson } = readApprovalRules(plan.target?.policy);
  if (secondPerson === undefined) return false;
  // Nobody has said that a step without a class changes nothing.
  return secondPerson === 'mutating'
    ? classOf(step) !== 'read-only'
    : classOf(step) === secondPerson;
}

/** The classes whose decisions apply. A step that nobody classed stays one when a change is recognised in it. */
export function classesOf(step: Step): readonly AllowedClass[] {
  const stepClass = classOf(step);
  if (stepClass === 'read-only') return [];
  return step.risk === 'unclassed' && stepClass !== 'unclassed'
    ? [stepClass, 'unclassed']
    : [stepClass];
}

/** Returns the steps of the plans' phases that may not simply run, each once, in run order. */
export function listGuardedSteps(plans: readonly Plan[]): readonly JudgedStep[] {
  const judged = new Map<string, JudgedStep>();
  for (const plan of plans)
    for (const { file, steps } of plan.phases)
      for (const step of steps) {
        const decision = decide(step, plan);
        if (decision !== 'run') judged.set(`${file}:${step.span.line}`, { step, file, decision });
      }
  return [...judged.values()];
}

/** Returns the first refused step that the plan can reach, also through a decision. */
export function findRefusedStep(plan: Plan): Omit<JudgedStep, 'decision'> | undefined {
  for (const { file, steps } of [...plan.phases, ...routedSteps(plan.route)]) {
    const step = steps.find((each) => decide(each, plan) === 'refuse');
    if (step !== undefined) return { step, file };
  }
  return undefined;
}

/**
 * Returns the step, or else one that the run may need after it, about which the policy decides in this way. A change does
 * not begin unless the rest of its procedure, of the main path and of Teardown may run too.
 */
export async function findStepAhead(
  { step, walk, read, isRouted, undoes }: StepVisit & Pick<StepTurn, 'read'>,
  plan: Plan,
  decision: PolicyDecision,
): Promise<Step | undefined> {
  const isWanted = (each: Step): boolean => decide(each, plan) === decision;
  if (isWanted(step)) return step;
  if (classOf(step) === 'read-only' || !(isRouted || mayChange(step, plan))) return undefined;
  const { program, state } = walk;
  const known = Object.entries(await read([...program.scoped])).flatMap(([name, value]) =>
    value === null ? [] : [[name, value]],
  );
  const ahead = listStepsAhead(program, state, Object.fromEntries(known)).map((each) => each.step);
  // Taking a change back must not wait for what the page would have done next.
  const rest = undoes || decision !== 'refuse' ? [] : listRestOfPhases(plan, state.stack[0]?.step);
  return [...ahead, ...rest].find(isWanted);
}

function listRestOfPhases({ phases }: Plan, current: string | null | undefined): readonly Step[] {
  return phases.flatMap(({ kind, steps }) => {
    if (kind !== 'steps') return steps;
    const index = steps.findIndex(({ id }) => id === current);
    return index < 0 ? [] : steps.slice(index + 1);
  });
}

/** `current` is the step that does not run because of this one. */
export function describeStep(step: Step, current = step): string {
  const part = step === current ? '' : `, which the run may need after \`${current.id}\``;
  return `the ${describeClass(step)} step \`${step.id}\`${part}`;
}

/** Says why a refused step does not run, and names the line that would allow it. `hasAllow`: the command has `--allow`. */
export function describeRefusal(step: Step, plan: Plan, current = step, hasAllow = true): string {
  const what = describeStep(step, current);
  if (plan.target === undefined)
    return `Without a fixture or a target, the runner refuses ${what}; ${suggestLocal(step)}`;
  const classes = listRefusedClasses([step], plan.target);
  const line = hasAllow
    ? `\`${classes.map((name) => `--allow ${name}`).join(' ')}\``
    : `\`${classes.map((name) => `${name}: 'confirm'`).join(', ')}\` in that policy`;
  return `The policy of target \`${plan.target.name}\` refuses ${what}; ${line} lets it run`;
}

export function suggestLocal(step: Step): string {
  const mark =
    classOf(step) === 'unclassed' ? 'mark the step `risk=read-only` if it only reads; ' : '';
  return `${mark}to change this host, add \`local: true\` below \`runbook:\` or to the config`;
}

/** Returns the classes of these steps that the target's policy refuses. */
export function listRefusedClasses(
  steps: readonly Step[],
  target: PlannedTarget,
): readonly AllowedClass[] {
  const policy = policyOf(target.policy);
  return [...new Set(steps.flatMap(classesOf))].filter((name) => policy[name] === 'refuse');
}

/** Returns the reason why the step must not be executed. `isAttended`: the caller gets the confirmations of the policy. */
export function findObjection(step: Step, plan: Plan, isAttended: boolean): string | undefined {
  const decision = decide(step, plan);
  if (decision === 'refuse') return describeRefusal(step, plan);
  if (decision === 'run' || isAttended) return undefined;
  return `Nobody can confirm ${describeStep(step)}; \`policy: 'open'\` on the target lets it run`;
}
