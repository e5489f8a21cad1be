// Decides whether a step that an assistant names may run now: by its class, the policy, and a person's approval.
import { decide } from '../../cli/policy.ts';
import { localTarget, type ResolvedTarget } from '../../cli/targets.ts';
import type { Plan } from '../../model/plan.ts';
import type { Step } from '../../model/runbook.ts';
import { classOf, describeClass, isChange } from '../../model/step-class.ts';
import type { Brief } from '../guide/briefer.ts';
import type { Variables } from '../guide/variables.ts';
import { type Asked, answerTo, askApproval, dropRequest } from './approvals.ts';

export type Held =
  /** A person has to run `runbook approve ID` first. */
  | { readonly kind: 'needs-approval'; readonly id: string; readonly warnings: readonly string[] }
  | { readonly kind: 'refused'; readonly reason: string };

export interface GateOf {
  readonly plan: Plan;
  readonly target: ResolvedTarget | undefined;
  readonly variables: Variables;
  readonly cwd: string;
}

export class StepGate {
  readonly #of: GateOf;
  /** The open request, and the state that it describes. */
  #open: (Asked & { readonly state: string }) | undefined;

  constructor(of: GateOf) {
    this.#of = of;
  }

  get target(): string {
    return this.#of.target?.name ?? localTarget;
  }

  /** What happens when the assistant names the step. */
  decisionFor(step: Step): 'runs' | 'needs approval' | 'refused' | 'skipped' {
    if (step.skipReason !== undefined) return 'skipped';
    const { target } = this.#of;
    const decision = target === undefined ? 'run' : decide(step, target.policy, []);
    if (decision === 'refuse') return 'refused';
    return decision === 'confirm' || isChange(step) ? 'needs approval' : 'runs';
  }

  /** Undefined if the step may run now; an approval is used up then. */
  hold(step: Step, brief: Brief): Held | undefined {
    const decision = this.decisionFor(step);
    if (decision === 'refused') {
      const reason = `The policy of target \`${this.target}\` refuses ${classOf(step)} steps`;
      return { kind: 'refused', reason };
    }
    if (brief.missing.length > 0 && classOf(step) !== 'read-only') {
      const names = brief.missing.map((name) => `\`${name}\``).join(', ');
      const reason = `The step uses ${names}, which no step of this run has set`;
      return { kind: 'refused', reason };
    }
    if (decision === 'runs') return undefined;
    const open = this.#open?.state === brief.state ? this.#open : undefined;
    const answer = open === undefined ? 'void' : answerTo(open, this.#of.cwd);
    const { warnings } = brief;
    if (open !== undefined && answer === 'none')
      return { kind: 'needs-approval', id: open.id, warnings };
    this.withdraw();
    if (answer === 'approved') return undefined;
    return { kind: 'needs-approval', id: this.#ask(step, brief), warnings };
  }

  withdraw(): void {
    if (this.#open !== undefined) dropRequest(this.#open.id, this.#of.cwd);
    this.#open = undefined;
  }

  #ask(step: Step, { values, directory, above, warnings, state }: Brief): string {
    const { plan, variables, cwd } = this.#of;
    const request = {
      page: plan.runbook.file,
      title: plan.runbook.title,
      step: step.id,
      risk: step.risk,
      class: describeClass(step),
      target: this.target,
      code: variables.mask(step.code),
      values: { ...variables.shownOf(Object.keys(plan.parameters)), ...values },
      directory,
      above: [...above],
      warnings: [...warnings],
    };
    this.#open = { ...askApproval(request, cwd), state };
    return this.#open.id;
  }
}
