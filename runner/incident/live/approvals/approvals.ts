// What people say about the next step of a live run. It counts once, and only for the state that they were shown.
import { readApprovalRules } from '../../../model/policy.ts';
import type { Reply } from '../../../model/question.ts';
import { describeClass } from '../../../model/step-class.ts';
import { localTarget } from '../../../project/config/targets.ts';
import type { StepVisit } from '../../../run/visit.ts';
import { quoteWord } from '../../log/command.ts';
import type { Approval } from '../../log/entries.ts';
import type { Journal } from '../../log/journal.ts';
import type { Granted } from '../../log/obstacles.ts';
import { type Briefing, fillIn } from '../../screens/briefing.ts';
import type { Announcer } from '../announcer.ts';
import { readProgress } from '../journal/progress.ts';
import type { LiveRequest } from '../live-request.ts';
import { findLockHost } from '../lock-host.ts';
import type { Variables } from '../variables.ts';
import { type PostedRequest, postRequest, validMinutes } from './exchange.ts';
import {
  type ApprovalAnswer,
  type ApprovalRequest,
  createRequestId,
  formatRequestId,
} from './request.ts';

interface Parts {
  readonly variables: Variables;
  readonly journal: Journal;
  readonly announcer: Announcer | undefined;
}

export interface OpenRequest {
  /** What the approver has to run. */
  readonly command: string;
  /** The person who has agreed already, if the request is for a second one. */
  readonly first: string | undefined;
  readonly approval: PostedRequest['approval'];
  /** Resolves to the reason why the chat has not got the request, if there is one. */
  readonly chatProblem: Promise<string | undefined>;
}

interface Pending {
  readonly request: OpenRequest;
  readonly withdraw: () => Promise<void>;
  readonly endsAt: number;
  /** Absent: the request is still open. */
  end?: { readonly answer: ApprovalAnswer | undefined };
}

/** All that people have said about the step. */
interface Said extends Partial<Approval> {
  readonly hasConsent?: true;
  readonly hasSecondPerson?: true;
  readonly reply?: Reply | undefined;
}

export class Approvals {
  readonly #request: LiveRequest;
  readonly #parts: Parts;
  #pending: Pending | undefined;
  /** The step and its values, as people have seen them. */
  #state: string | undefined;
  #said: Said = {};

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

  get granted(): Granted {
    const { despite, hasConsent = false, hasSecondPerson = false } = this.#said;
    return { isOverridden: despite !== undefined, hasConsent, hasSecondPerson };
  }

  /** The answer to a question, if a person has given it at another terminal. */
  get reply(): Reply | undefined {
    return this.#said.reply;
  }

  get open(): OpenRequest | undefined {
    return this.#pending?.request;
  }

  /** What was said about another state does not count. */
  async bindTo(state: string): Promise<void> {
    if (state !== this.#state) await this.withdraw();
    this.#state = state;
  }

  /** Replaces the open request. Once the step has its consent, it asks for a second person, and tells the chat. */
  async ask(
    visit: StepVisit,
    briefing: Briefing,
    more: Pick<ApprovalRequest, 'choices' | 'cautions'>,
  ): Promise<OpenRequest> {
    const { plan, env, options, io } = this.#request;
    await this.cancelRequest();
    const { hasConsent, by = [] } = this.#said;
    const first = hasConsent && (by[0] ?? this.operator);
    const id = createRequestId(plan.target?.name ?? localTarget);
    const mailbox = { id, host: findLockHost(plan.target, env, io.cwd), signal: io.signal };
    const posted = await postRequest(mailbox, {
      ...this.#describe(visit, briefing),
      ...more,
      first,
    });
    const config = options.config === undefined ? '' : ` --config ${quoteWord(options.config)}`;
    const command = `runbook approve${config} ${quoteWord(formatRequestId(id))}`;
    const announcer = first === undefined ? undefined : this.#parts.announcer;
    const chatProblem = Promise.resolve(announcer?.announceRequest(visit.step, command));
    const approval = posted.approval.then((answer) => {
      pending.end = { answer };
      return answer;
    });
    const request = { command, first, approval, chatProblem };
    const endsAt = Date.now() + validMinutes * 60_000;
    const pending: Pending = { request, withdraw: posted.withdraw, endsAt };
    this.#pending = pending;
    return request;
  }

  /** Resolves to the answer to the open request, once. A request that has ended without one takes all consent with it. */
  async takeAnswer(): Promise<ApprovalAnswer | undefined> {
    const { end, endsAt = Number.POSITIVE_INFINITY } = this.#pending ?? {};
    const answer = Date.now() < endsAt ? end?.answer : undefined;
    if (answer !== undefined) await this.cancelRequest();
    else if (end !== undefined) await this.withdraw();
    return answer;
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

  async cancelRequest(): Promise<void> {
    const pending = this.#pending;
    this.#pending = undefined;
    await pending?.withdraw();
  }

  /** Forgets all that was said about the step. */
  async withdraw(): Promise<void> {
    this.#said = {};
    await this.cancelRequest();
  }

  /** The person who leads the run, or who has started it, agrees to the step. */
  agree(): void {
    this.#said = { ...this.#said, hasConsent: true };
  }

  /** A person at another terminal gives the consent, or is the second person if the step has that already. */
  approve(who: string, reply: Reply | undefined): void {
    const { by = [], hasConsent } = this.#said;
    const role = hasConsent
      ? { hasSecondPerson: true as const }
      : { hasConsent: true as const, reply };
    this.#said = { ...this.#said, ...role, by: [...by, who] };
  }

  /** A person goes on despite what these sentences say. */
  override(despite: readonly string[]): void {
    if (despite.length > 0) this.#said = { ...this.#said, despite: [...despite] };
  }

  /** Resolves to whether the typed line lets the step go ahead without its second person. A slip of the hand cannot. */
  async goAlone(typed: string): Promise<boolean> {
    if (!this.mayGoAlone) throw new Error('The policy lets nobody go on alone');
    const [, reason] = /^alone:\s*(\S.*)$/.exec(typed.trim()) ?? [];
    if (reason === undefined) return false;
    const alone = this.#parts.variables.masker.mask(reason);
    this.#said = { ...this.#said, hasSecondPerson: true, alone };
    await this.cancelRequest();
    return true;
  }

  /** Uses up what was said about the step that is about to run, and returns it for the journal. */
  take({ step }: StepVisit): Approval | undefined {
    const { by, alone, despite } = this.#said;
    this.#said = {};
    if (alone !== undefined) this.#parts.announcer?.announceAlone(step, alone);
    return (by ?? alone ?? despite) === undefined ? undefined : { by: by ?? [], alone, despite };
  }

  #describe(
    { step, phase: { file }, elements }: StepVisit,
    briefing: Briefing,
  ): Omit<ApprovalRequest, 'cautions'> {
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
