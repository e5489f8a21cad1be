// The approvals of one live run: it asks for one at a time, and each holds for one execution of one step.
import { readApprovalRules } from '../../../model/policy.ts';
import { describeClass } from '../../../model/step-class.ts';
import { localTarget } from '../../../project/config/targets.ts';
import { needsSecondPerson } from '../../../run/consent.ts';
import type { StepVisit } from '../../../run/visit.ts';
import { quoteWord } from '../../log/command.ts';
import type { Approval } from '../../log/entries.ts';
import type { Journal } from '../../log/journal.ts';
import { type Briefing, fillIn } from '../../screens/briefing.ts';
import type { Announcer } from '../announcer.ts';
import { readProgress } from '../journal/progress.ts';
import type { LiveRequest } from '../live-request.ts';
import { findLockHost } from '../lock-host.ts';
import type { Variables } from '../variables.ts';
import { type PostedRequest, postRequest, validMinutes } from './exchange.ts';
import { type ApprovalRequest, createRequestId, formatRequestId } from './request.ts';

interface Parts {
  readonly variables: Variables;
  readonly journal: Journal;
  readonly announcer: Announcer | undefined;
}

export interface OpenRequest {
  /** What the approver has to run. */
  readonly command: string;
  readonly approval: PostedRequest['approval'];
  /** Resolves to the reason why the chat has not got the request, if there is one. */
  readonly chatProblem: Promise<string | undefined>;
}

export class Approvals {
  readonly #request: LiveRequest;
  readonly #parts: Parts;
  #posted: PostedRequest | undefined;
  #granted: (Approval & { readonly step: StepVisit['step'] }) | undefined;

  constructor(request: LiveRequest, parts: Parts) {
    this.#request = request;
    this.#parts = parts;
  }

  /** The person or the assistant that leads the run. */
  get operator(): string {
    return readProgress(this.#parts.journal).witness.who;
  }

  get mayGoAlone(): boolean {
    return readApprovalRules(this.#request.plan.target?.policy).breakGlass !== false;
  }

  /** Teardown takes down what the run has set up, so it waits for nobody. */
  needSecondPerson({ phase, step }: StepVisit): boolean {
    return phase.kind === 'steps' && needsSecondPerson(step, this.#request.plan);
  }

  /** Replaces the open request. With `first`, it asks for a second person, and tells the chat. */
  async ask(
    visit: StepVisit,
    briefing: Briefing,
    { first, choices }: Pick<ApprovalRequest, 'first' | 'choices'>,
  ): Promise<OpenRequest> {
    const { plan, env, options, io } = this.#request;
    await this.withdraw();
    const id = createRequestId(plan.target?.name ?? localTarget);
    const place = { id, host: findLockHost(plan.target, env, io.cwd), signal: io.signal };
    this.#posted = await postRequest(place, { ...this.#describe(visit, briefing), first, choices });
    const config = options.config === undefined ? '' : ` --config ${quoteWord(options.config)}`;
    const command = `runbook approve${config} ${quoteWord(formatRequestId(id))}`;
    const announcer = first === undefined ? undefined : this.#parts.announcer;
    const chatProblem = Promise.resolve(announcer?.announceRequest(visit.step, command));
    return { command, approval: this.#posted.approval, chatProblem };
  }

  /** Returns the lines that tell the operator what the run waits for. The indented one must not be wrapped. */
  describeWait({ step }: StepVisit, { command }: OpenRequest): readonly string[] {
    const { plan, env, io } = this.#request;
    const isHere = findLockHost(plan.target, env, io.cwd).prefix.length === 0;
    const where = isHere ? 'on this computer' : `wherever they reach \`${plan.target?.name}\``;
    return [
      `Step \`${step.id}\` needs a second person. Within ${validMinutes} minutes, a colleague runs this in a checkout of the project, ${where}:`,
      '',
      `    ${command}`,
      '',
    ];
  }

  async withdraw(): Promise<void> {
    const posted = this.#posted;
    this.#posted = undefined;
    this.#granted = undefined;
    await posted?.withdraw();
  }

  /** Lets the next execution of the step go ahead. */
  grant({ step }: StepVisit, by: readonly string[]): void {
    this.#granted = { step, by: [...by] };
  }

  /** Lets the next execution of the step go ahead without its second person. */
  async goAlone({ step }: StepVisit, reason: string): Promise<void> {
    if (!this.mayGoAlone) throw new Error('The policy lets nobody go on alone');
    await this.withdraw();
    this.#granted = { step, by: [], alone: this.#parts.variables.masker.mask(reason) };
  }

  /** Uses up what was granted for the step, for the journal. */
  take(visit: StepVisit): Approval | undefined {
    const granted = this.#granted?.step === visit.step ? this.#granted : undefined;
    this.#granted = undefined;
    if (granted === undefined && this.needSecondPerson(visit))
      throw new Error(`Step \`${visit.step.id}\` was about to run without its second person`);
    if (granted?.alone !== undefined)
      this.#parts.announcer?.announceAlone(visit.step, granted.alone);
    return granted && { by: granted.by, alone: granted.alone };
  }

  #describe({ step, phase: { file }, elements }: StepVisit, briefing: Briefing): ApprovalRequest {
    const { plan } = this.#request;
    const { variables } = this.#parts;
    const { values, directory, place, above, warnings } = briefing;
    const each = Object.entries(elements).map(([name, one]) => [name, variables.shown(name, one)]);
    return {
      who: this.operator,
      isAssistant: this.#request.lead === 'assistant',
      page: file,
      title: plan.route?.pages[file]?.title ?? plan.runbook.title,
      step: step.id,
      class: describeClass(step),
      target: plan.target?.name ?? localTarget,
      code: variables.masker.maskKnown(step.isByHand ? fillIn(step.code, values) : step.code),
      byHand: step.isByHand,
      values: {
        ...variables.shownOf(Object.keys(plan.parameters)),
        ...Object.fromEntries(each),
        ...values,
      },
      directory,
      place,
      above,
      warnings,
    };
  }
}
