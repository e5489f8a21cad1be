// While a person is asked, nothing else may be printed: the progress line would erase the question.
import type { RunEvent } from '../model/event.ts';
import type { Alone } from './gate-visit.ts';

export function pauseForQuestions(emit: (event: RunEvent) => void): {
  readonly emit: typeof emit;
  readonly alone: Alone;
} {
  let buffered: RunEvent[] | undefined;
  let last: Promise<unknown> = Promise.resolve();
  const alone: Alone = (ask) => {
    const answer = last.then(async () => {
      const events: RunEvent[] = [];
      buffered = events;
      // The lines of the steps above are still on their way to the terminal.
      await new Promise(setImmediate);
      return ask().finally(() => {
        buffered = undefined;
        for (const event of events) emit(event);
      });
    });
    last = Promise.allSettled([answer]);
    return answer;
  };
  return {
    emit(event) {
      if (buffered === undefined) emit(event);
      else if (event.kind !== 'run-progressed') buffered.push(event);
    },
    alone,
  };
}
