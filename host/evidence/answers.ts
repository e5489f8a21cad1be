// Reads an access log: which requests fail, and whether they have recovered. The functions are pure.
import { groupBy } from '../model/change.ts';
import type { LogLine } from '../model/journal.ts';
import { type LoggedResponse, readAnswer } from '../model/messages.ts';

export type AnswerLine = LogLine & LoggedResponse;

export function listAnswers(log: readonly LogLine[]): readonly AnswerLine[] {
  return log.flatMap((line) => {
    const answer = readAnswer(line.text);
    return answer === undefined ? [] : [{ ...line, ...answer }];
  });
}

/** 501 and 505 say that the client has asked for something that the server does not offer. */
function isFailure({ status }: LoggedResponse): boolean {
  return status >= 500 && status !== 501 && status !== 505;
}

/** Returns the index of the last success of a request that had failed, or -1. A client that gives up has had none. */
export function findLastRecovery(answers: readonly AnswerLine[]): number {
  const failing = new Set<string>();
  let recovery = -1;
  for (const [index, answer] of answers.entries()) {
    if (isFailure(answer)) failing.add(answer.request);
    else if (answer.status < 400 && failing.delete(answer.request)) recovery = index;
  }
  return recovery;
}

/** A request flaps if it has begun to fail so many times within these seconds, and fails at least this share of the time. */
const flapping = { relapses: 4, seconds: 120, share: 0.2 };

/** Returns the failures of requests that fail again and again, so that one success proves nothing. */
export function listFlappingAnswers(
  answers: readonly AnswerLine[],
  now: number,
): readonly AnswerLine[] {
  const recent = answers.filter(({ at }) => at > now - flapping.seconds);
  return [...groupBy(recent, ({ request }) => request).values()].flatMap((all) => {
    const pattern = all.map((answer) => (isFailure(answer) ? 'F' : 's')).join('');
    const [, ...successes] = pattern.split(/F+/).map(({ length }) => length);
    const sinceLast = successes.pop() ?? 0;
    const failures = all.filter(isFailure);
    const isFlapping =
      successes.length + 1 >= flapping.relapses &&
      failures.length >= flapping.share * all.length &&
      sinceLast <= Math.max(...successes);
    return isFlapping ? failures : [];
  });
}

/** Returns the failures that still hold, oldest first. Any busy site fails single requests now and then. */
export function listFailingAnswers(
  answers: readonly AnswerLine[],
  now: number,
): readonly AnswerLine[] {
  const flaps = listFlappingAnswers(answers, now);
  const recovery = findLastRecovery(answers);
  const lastSuccess = answers.findLastIndex((answer) => !isFailure(answer));
  const open = answers.filter((answer, index) => index > recovery && isFailure(answer));
  const byRequest = groupBy(open, ({ request }) => request);
  const isRepeated = ({ request }: LoggedResponse) => (byRequest.get(request)?.length ?? 0) > 1;
  return answers.filter(
    (answer, index) =>
      flaps.includes(answer) ||
      (open.includes(answer) && (index > lastSuccess || isRepeated(answer))),
  );
}
