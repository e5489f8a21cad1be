// Turns a question into a form for a terminal, and a filled form into the reply.
import { judgeChoice, judgeGivenAnswer, refuseField } from '../../judge/judge-answer.ts';
import type { Plan } from '../../model/plan.ts';
import { isAskedForEach, listChoices, type Reply } from '../../model/question.ts';
import { describeAsking } from '../../run/answers.ts';
import type { ReachedStep } from '../../run/step-controller.ts';
import type { FilledForm, FormChoice } from '../screens/question.ts';
import type { Variables } from './variables.ts';

export interface QuestionForm {
  readonly choices: readonly FormChoice[];
  readonly refuse: (choice: number, name: string, value: string) => string | undefined;
  /** Returns the reply, or the reason why the form is none. */
  readonly read: (filled: FilledForm) => Reply | string;
}

/** What the caller has given for the question is only suggested, because the person must confirm it. */
export async function createForm(
  { step, phase, rounds, inspect }: ReachedStep,
  plan: Plan,
  variables: Variables,
): Promise<QuestionForm> {
  const { values } = await inspect({ keepsLoss: true });
  const asking = describeAsking(plan, phase.file, Object.fromEntries(values));
  const answers = (!isAskedForEach(rounds) && plan.answers) || {};
  const given = judgeGivenAnswer(step, answers, asking);
  const suggested = typeof given === 'object' ? given : undefined;
  const all = listChoices(step);
  const choices = all.map(({ row, label, fields }): FormChoice => {
    const isSuggested = suggested !== undefined && suggested.row === row;
    return {
      label,
      action: step.decision?.rows[row ?? -1]?.title ?? '',
      isSuggested,
      fields: fields.map(({ capture: name, type }) => {
        const value = isSuggested ? suggested.captured[name] : undefined;
        const isOpen =
          type !== 'secret' && value !== undefined && variables.shown(name, value) === value;
        return { name, isSecret: type === 'secret', suggestion: isOpen ? value : undefined };
      }),
    };
  });
  return {
    choices,
    refuse(choice, name, value) {
      const field = all[choice]?.fields.find(({ capture }) => capture === name);
      return field && refuseField(field, value, asking);
    },
    read({ choice, values: typed }) {
      const chosen = all[choice];
      return chosen ? judgeChoice(chosen, typed, asking) : 'The question has no such answer';
    },
  };
}
