// Keeps a link from answering a question. What it says is only suggested, and the reader confirms it.
import { allSteps } from '../../model/outline.ts';
import { isQuestion, listChoices, nameAnswer } from '../../model/question.ts';
import type { Runbook, Step } from '../../model/runbook.ts';
import { listCaptures } from '../../plan/walk/program.ts';
import type { Values } from '../../plan/walk/state.ts';

/** Returns a link's values without those that the page gets from a question. */
export function omitAnswers(page: Runbook, values: Values): Values {
  const steps = allSteps(page);
  const isAnswer = (name: string): boolean => {
    const first = steps.find((step) => listCaptures(step).includes(name));
    const isDeclared = page.runbook?.parameters.some((parameter) => parameter.name === name);
    return first !== undefined && isQuestion(first) && !isDeclared;
  };
  return Object.fromEntries(Object.entries(values).filter(([name]) => !isAnswer(name)));
}

/** Returns the choice that a link names for a question, if the question has it. */
export function findSuggestedChoice(step: Step, given: Values): string | undefined {
  return listChoices(step).find(({ label }) => label === given[nameAnswer(step)])?.label;
}
