// Answers a question in a run without a person: from the scenario, or from `--param`.
import { type Asking, judgeAnswer, judgeGivenAnswer } from '../judge/judge-answer.ts';
import type { Parameter } from '../model/parameter.ts';
import type { Plan } from '../model/plan.ts';
import {
  isAskedForEach,
  isQuestion,
  listChoices,
  nameAnswer,
  type Reply,
} from '../model/question.ts';
import { classOf, isChange } from '../model/step-class.ts';
import { hasLastingChange } from '../plan/walk/changes.ts';
import { readInstruction } from './asked-by-hand.ts';
import type { RunState } from './run-state.ts';
import type { StepVisit } from './visit.ts';

/** Resolves to the reply, to the reason why the given answer is none, or to undefined if nobody has given one. */
export async function findReply(
  run: RunState,
  { phase, step, rounds }: StepVisit,
): Promise<Reply | string | undefined> {
  const { plan } = run;
  const asking = describeAsking(plan, phase.file, run.values.of(phase));
  if (plan.scenario === undefined)
    return isQuestion(step) && !isAskedForEach(rounds)
      ? judgeGivenAnswer(step, plan.answers ?? {}, asking)
      : undefined;
  const { answers = {} } = plan.scenario.facts;
  const given = Object.hasOwn(answers, step.id) ? answers[step.id] : undefined;
  if (!isQuestion(step)) {
    // Only By hand can make a change, and it acts once. After that, a step that only looks needs nobody.
    if (isChange(step)) return undefined;
    const isDone = given !== undefined || (run.hasStoodIn && classOf(step) === 'read-only');
    return isDone ? { captured: {} } : undefined;
  }
  const times = run.reports.filter(
    ({ id, file, answered }) => answered && id === step.id && file === phase.file,
  ).length;
  const text = given?.[times] ?? given?.at(-1);
  if (text === undefined) return undefined;
  const shell = await run.scenarioShell({ kind: 'stand-in', file: plan.scenario.file, steps: [] });
  return judgeAnswer(step, await readInstruction(text, shell), asking);
}

export function describeAsking(plan: Plan, file: string, variables: Asking['variables']): Asking {
  return { variables, parameters: listParametersOf(plan, file) };
}

/** Returns the parameters of the plan's page, or of one that a row leads to. */
export function listParametersOf(plan: Plan, file: string): readonly Parameter[] {
  const linked = Object.values(plan.route?.courses ?? {}).find((course) => course.file === file);
  const own = file === plan.runbook.file ? plan.runbook.runbook?.parameters : undefined;
  return own ?? linked?.parameters ?? [];
}

/** Says why a run stops at a step by hand, and for a question, how to answer it. */
export function describeUnanswered(
  { step, walk, rounds }: StepVisit,
  { scenario, target }: Plan,
): string {
  const isAnswerMissing = scenario !== undefined && scenario.facts.answers?.[step.id] === undefined;
  if (!isQuestion(step) || (isChange(step) && !isAnswerMissing))
    return `Step \`${step.id}\` must be done by hand`;
  const choices = listChoices(step);
  const [first] = choices;
  const labels = choices.map(({ label }) => `\`${label}\``).join(' or ');
  if (scenario !== undefined)
    return `Step \`${step.id}\` is a question, and \`answers\` of the scenario lacks ${labels} for it`;
  if (isAskedForEach(rounds))
    return `Step \`${step.id}\` is a question for each element of a loop, which \`--param\` cannot answer; a person does that in \`runbook guide\``;
  // A new run with the answer would come to those changes again.
  if (target !== undefined && hasLastingChange(walk.program, walk.state))
    return `Step \`${step.id}\` is a question for a person, who continues this run with \`runbook guide --resume\``;
  const options =
    first?.row === undefined
      ? (first?.fields ?? []).map(({ capture }) => `\`--param ${capture}=…\``).join(' and ')
      : `\`--param ${nameAnswer(step)}=…\`, with ${labels},`;
  return `Step \`${step.id}\` is a question for a person; ${options} answers it`;
}
