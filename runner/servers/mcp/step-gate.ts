// Decides whether a step that an assistant names may run now: by its class, the policy, and a person's approval.

import type { Approvals } from '../../incident/live/approvals/approvals.ts';
import { validMinutes } from '../../incident/live/approvals/exchange.ts';
import type { ApprovalAnswer, ApprovalRequest } from '../../incident/live/approvals/request.ts';
import type { Brief } from '../../incident/live/briefer.ts';
import { createForm } from '../../incident/live/question-form.ts';
import type { Variables } from '../../incident/live/variables.ts';
import { fillIn } from '../../incident/screens/briefing.ts';
import type { Plan } from '../../model/plan.ts';
import { isQuestion, listChoices, type Reply } from '../../model/question.ts';
import type { Step } from '../../model/runbook.ts';
import { classOf, isChange } from '../../model/step-class.ts';
import { localTarget } from '../../project/config/targets.ts';
import { decide, describeRefusal, findStepAhead, needsSecondPerson } from '../../run/consent.ts';
import type { StepTurn } from '../../run/step-controller.ts';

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
      /** The step is a question with these choices. */
      readonly choices?: readonly string[];
    }
  | { readonly kind: 'refused'; readonly reason: string };

interface Cleared {
  readonly kind: 'cleared';
  /** The person's answer, if the step is a question. */
  readonly reply?: Reply | undefined;
}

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
  end?: { readonly approval: ApprovalAnswer | undefined };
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

  /** If the step may run now, its approval is used up. */
  async hold(turn: StepTurn, brief: Brief): Promise<Held | Cleared> {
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
    if (decision === 'runs') return { kind: 'cleared' };
    return await this.#holdForApproval(turn, brief);
  }

  async withdraw(): Promise<void> {
    this.#asked = undefined;
    await this.#of.approvals.withdraw();
  }

  async #holdForApproval(turn: StepTurn, brief: Brief): Promise<Held | Cleared> {
    const { plan, approvals, variables } = this.#of;
    const isValid = this.#asked?.state === brief.state && Date.now() < this.#asked.endsAt;
    const asked = isValid ? this.#asked : undefined;
    const form = isQuestion(turn.step) ? await createForm(turn, plan, variables) : undefined;
    if (asked !== undefined && asked.end === undefined) return this.#describe(turn, brief, asked);
    const approval = asked?.end?.approval;
    if (approval === undefined) return await this.#ask(turn, brief, { choices: form?.choices });
    if (asked?.first === undefined && approvals.needSecondPerson(turn))
      return await this.#ask(turn, brief, { first: approval.who });
    const reply = form?.read(approval.filled ?? { choice: -1, values: {} });
    if (typeof reply === 'string') {
      const warnings = [...brief.warnings, variables.masker.mask(`${reply}.`)];
      return await this.#ask(turn, { ...brief, warnings }, { choices: form?.choices });
    }
    approvals.grant(
      turn,
      asked?.first === undefined ? [approval.who] : [asked.first, approval.who],
    );
    this.#asked = undefined;
    return { kind: 'cleared', reply };
  }

  async #ask(
    turn: StepTurn,
    brief: Brief,
    more: Pick<ApprovalRequest, 'first' | 'choices'>,
  ): Promise<Held> {
    const { command, approval } = await this.#of.approvals.ask(turn, brief, more);
    const endsAt = Date.now() + validMinutes * 60_000;
    const asked: Asked = { command, state: brief.state, endsAt, first: more.first };
    void approval.then((given) => {
      asked.end = { approval: given };
    });
    this.#asked = asked;
    return this.#describe(turn, brief, asked);
  }

  #describe({ step }: StepTurn, { values, warnings }: Brief, { command, first }: Asked): Held {
    const task = step.isByHand && this.#of.variables.masker.maskKnown(fillIn(step.code, values));
    return {
      kind: 'needs-approval',
      command,
      warnings,
      ...(first !== undefined && { first }),
      ...(task && { task }),
      ...(isQuestion(step) && { choices: listChoices(step).map(({ label }) => label) }),
    };
  }
}
