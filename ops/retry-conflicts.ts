import { Failure } from './failure.ts';
import { waitUntil } from './wait.ts';

/** Repeats an order that the cluster's state refuses: a node that has just started, or is busy, is suspect for a moment. */
export async function retryConflicts<Answer>(
  order: () => Promise<Answer>,
  deadline: number,
): Promise<Answer> {
  let refusal: unknown;
  let answer: Answer | undefined;
  const isDone = async (): Promise<boolean> => {
    try {
      answer = await order();
    } catch (error) {
      if (!(error instanceof Failure) || error.code !== 'STATE_CONFLICT') throw error;
      refusal = error;
    }
    return answer !== undefined;
  };
  await waitUntil(isDone, { deadline, every: 250 });
  if (answer === undefined) throw refusal;
  return answer;
}
