// Decides whether a step that an assistant names may run now: by its class, the policy, and a person's approval.

import {
  type Asked,
  answerTo,
  askApproval,
  dropRequest,
} from '../../../incident/live/approvals.ts';
import type { Brief } from '../../../incident/live/briefer.ts';
import type { Variables } from '../../../incident/live/variables.ts';
import { fillIn } from '../../../incident/screens/briefing.ts';
import type { Plan } from '../../../model/plan.ts';
import type { Step } from '../../../model/runbook.ts';
import { classOf, describeClass, isChange } from '../../../model/step-class.ts';
import { localTarget } from '../../../project/config/targets.ts';
import { decide, describeRefusal, findStepAhead } from '../../../run/consent.ts';
import type { StepTurn } from '../../../run/step-controller.ts';

export type Held =
  /** A person has to run `runbook approve ID` first. */
  | {
      readonly kind: 'needs-approval';
      readonly id: string;
      readonly warnings: readonly string[];
      /** What the person has to do before, for a step by hand. */
      readonly task?: string;
    }
  | { readonly kind: 'refused'; readonly reason: string };

export interface GateOf {
  readonly plan: Plan;
  readonly variables: Variables;
  readonly cwd: string;
}

export class StepGate {
  /** Whether the assistant has named a step that may not run here. */
  hasRefused = false;
  readonly #of: GateOf;
  /** The open request, and the state that it describes. */
  #open: (Asked & { readonly state: string }) | undefined;

  constructor(of: GateOf) {
    this.#of = of;
  }

  get target(): string {
    return this.#of.plan.target?.name ?? localTarget;
  }

  /** What happens when the assistant names the step. */
  decisionFor(step: Step): 'runs' | 'needs approval' | 'refused' | 'skipped' {
    if (step.skipReason !== undefined) return 'skipped';
    if (step.isByHand) return 'needs approval';
    const decision = decide(step, this.#of.plan);
    if (decision === 'refuse') return 'refused';
    return decision === 'confirm' || isChange(step) ? 'needs approval' : 'runs';
  }

  /** Undefined if the step may run now; an approval is used up then. */
  async hold(turn: StepTurn, brief: Brief): Promise<Held | undefined> {
    const { step } = turn;
    const decision = this.decisionFor(step);
    const refused = await findStepAhead(turn, this.#of.plan, 'refuse');
    if (refused !== undefined) {
      this.hasRefused = true;
      return { kind: 'refused', reason: describeRefusal(refused, this.#of.plan, step, false) };
    }
    if (brief.obstacle !== undefined) return { kind: 'refused', reason: brief.obstacle };
    if (brief.missing.length > 0 && (classOf(step) !== 'read-only' || step.isByHand)) {
      const names = brief.missing.map((name) => `\`${name}\``).join(', ');
      const reason = `The step uses ${names}, which no step of this run has set`;
      return { kind: 'refused', reason };
    }
    if (decision === 'runs') return undefined;
    const open = this.#open?.state === brief.state ? this.#open : undefined;
    const answer = open === undefined ? 'void' : answerTo(open, this.#of.cwd);
    const task = step.isByHand && { task: this.#textOf(step, brief) };
    const told = { warnings: brief.warnings, ...task };
    if (open !== undefined && answer === 'none')
      return { kind: 'needs-approval', id: open.id, ...told };
    this.withdraw();
    if (answer === 'approved') return undefined;
    return { kind: 'needs-approval', id: this.#ask(turn, brief), ...told };
  }

  withdraw(): void {
    if (this.#open !== undefined) dropRequest(this.#open.id, this.#of.cwd);
    this.#open = undefined;
  }

  #textOf({ code, isByHand }: Step, { values }: Brief): string {
    return this.#of.variables.masker.maskKnown(isByHand ? fillIn(code, values) : code);
  }

  #ask({ step, phase: { file }, elements }: StepTurn, brief: Brief): string {
    const { values, directory, above, warnings, state } = brief;
    const { plan, variables, cwd } = this.#of;
    const each = Object.entries(elements).map(([name, one]) => [name, variables.shown(name, one)]);
    const request = {
      page: file,
      title: plan.route?.pages[file]?.title ?? plan.runbook.title,
      step: step.id,
      risk: step.risk,
      class: describeClass(step),
      target: this.target,
      code: this.#textOf(step, brief),
      ...(step.isByHand && { byHand: true }),
      values: {
        ...variables.shownOf(Object.keys(plan.parameters)),
        ...Object.fromEntries(each),
        ...values,
      },
      directory,
      above: [...above],
      warnings: [...warnings],
    };
    this.#open = { ...askApproval(request, cwd), state };
    return this.#open.id;
  }
}
