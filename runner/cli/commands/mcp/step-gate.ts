// Decides whether a step that an assistant names may run now: by its class, the policy, and a person's approval.

import type { Approvals } from '../../../incident/live/approvals/approvals.ts';
import { validMinutes } from '../../../incident/live/approvals/exchange.ts';
import type { Brief } from '../../../incident/live/briefer.ts';
import type { Variables } from '../../../incident/live/variables.ts';
import { fillIn } from '../../../incident/screens/briefing.ts';
import type { Plan } from '../../../model/plan.ts';
import type { Step } from '../../../model/runbook.ts';
import { classOf, isChange } from '../../../model/step-class.ts';
import { localTarget } from '../../../project/config/targets.ts';
import { decide, describeRefusal, findStepAhead, needsSecondPerson } from '../../../run/consent.ts';
import type { StepTurn } from '../../../run/step-controller.ts';

export type Held =
  /** A person has to run the command first. */
  | {
      readonly kind: 'needs-approval';
      readonly command: string;
      /** The person who has approved already, if the step needs a second one. */
      readonly first?: string;
      readonly warnings: readonly string[];
      /** What the person has to do before, for a step by hand. */
      readonly task?: string;
    }
  | { readonly kind: 'refused'; readonly reason: string };

export interface GateOf {
  readonly plan: Plan;
  readonly variables: Variables;
  readonly approvals: Approvals;
}

interface Asked {
  readonly command: string;
  /** The state that the request describes. */
  readonly state: string;
  readonly endsAt: number;
  readonly first: string | undefined;
  /** Absent: the request is still open. */
  answer?: { readonly approver: string | undefined };
}

export class StepGate {
  /** Whether the assistant has named a step that may not run here. */
  hasRefused = false;
  readonly #of: GateOf;
  #asked: Asked | undefined;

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
    const isAsked =
      decision === 'confirm' || isChange(step) || needsSecondPerson(step, this.#of.plan);
    return isAsked ? 'needs approval' : 'runs';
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
    return await this.#holdForApproval(turn, brief);
  }

  async withdraw(): Promise<void> {
    this.#asked = undefined;
    await this.#of.approvals.withdraw();
  }

  async #holdForApproval(turn: StepTurn, brief: Brief): Promise<Held | undefined> {
    const { approvals, variables } = this.#of;
    const isValid = this.#asked?.state === brief.state && Date.now() < this.#asked.endsAt;
    let asked = isValid ? this.#asked : undefined;
    const approver = asked?.answer?.approver;
    if (
      approver !== undefined &&
      (asked?.first !== undefined || !approvals.needSecondPerson(turn))
    ) {
      approvals.grant(turn, asked?.first === undefined ? [approver] : [asked.first, approver]);
      this.#asked = undefined;
      return undefined;
    }
    if (asked === undefined || asked.answer !== undefined)
      asked = await this.#ask(turn, brief, approver);
    const { step } = turn;
    const { command, first } = asked;
    const task = step.isByHand && variables.masker.maskKnown(fillIn(step.code, brief.values));
    return {
      kind: 'needs-approval',
      command,
      warnings: brief.warnings,
      ...(first !== undefined && { first }),
      ...(task && { task }),
    };
  }

  async #ask(turn: StepTurn, brief: Brief, first: string | undefined): Promise<Asked> {
    const { command, approver } = await this.#of.approvals.ask(turn, brief, first);
    const endsAt = Date.now() + validMinutes * 60_000;
    const asked: Asked = { command, state: brief.state, endsAt, first };
    void approver.then((who) => {
      asked.answer = { approver: who };
    });
    this.#asked = asked;
    return asked;
  }
}
