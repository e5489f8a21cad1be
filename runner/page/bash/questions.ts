// The programs that are known to say "no" with an exit code. The executor, `check` and the judge all go by this table.

export interface Question {
  readonly program: RegExp;
  /** The program is a question only if one of its arguments matches. */
  readonly argument?: RegExp;
  /** The exit codes that mean no. */
  readonly answers: readonly number[];
  /** Those of them with which it also ends after an error, so that only a message tells the two apart. */
  readonly ambiguous?: readonly number[];
}

/** If `timeout` ends a probe, the other side has not answered, and that is a no. */
export const timedOut = 124;

/** The first row that fits counts. */
const questions: readonly Question[] = [
  // With `-s`, the writer has said that a missing file is a no.
  {
    program: /^(?:[ef]?grep|cmp)$/,
    argument: /^-[a-zA-Z]*s[a-zA-Z]*$/,
    answers: [1, 2],
    ambiguous: [2],
  },
  { program: /^(?:test|\[|[efpz]?grep|rg|pidof|diff|cmp|which|(?:\S+-)?doctor)$/, answers: [1] },
  { program: /^(?:id|lsof|fuser|findmnt|hash|pkill)$/, answers: [1], ambiguous: [1] },
  // Dash ends with 127 where bash ends with 1.
  { program: /^command$/, argument: /^-[vV]$/, answers: [1, 127] },
  { program: /^type$/, answers: [1, 127], ambiguous: [1, 127] },
  { program: /^kill$/, argument: /^-0$/, answers: [1], ambiguous: [1] },
  { program: /^ps$/, argument: /^(?:-[a-zA-Z]*[CpqUu]|--p?pid)/, answers: [1], ambiguous: [1] },
  { program: /^getent$/, answers: [2] },
  { program: /^mountpoint$/, answers: [1, 32], ambiguous: [1] },
  {
    program: /^systemctl$/,
    argument: /^(?:is-[a-z-]+|status)$/,
    answers: [1, 2, 3, 4],
    ambiguous: [1, 4],
  },
  { program: /^journalctl$/, argument: /^(?:-g|--grep)/, answers: [1], ambiguous: [1] },
  { program: /^jq$/, argument: /^(?:-[a-zA-Z]*e[a-zA-Z]*|--exit-status)$/, answers: [1, 4] },
  { program: /^git$/, argument: /^(?:grep|diff|--exit-code)$/, answers: [1], ambiguous: [1] },
  { program: /^kubectl$/, argument: /^(?:diff|can-i)$/, answers: [1], ambiguous: [1] },
  { program: /^pg_isready$/, answers: [1, 2, timedOut] },
  { program: /^ping$/, answers: [1, timedOut] },
  { program: /^nc$/, argument: /^-[a-zA-Z]*z/, answers: [1, timedOut], ambiguous: [1] },
];

export function findQuestion(name: string, args: readonly string[]): Question | undefined {
  return questions.find(
    ({ program, argument }) =>
      program.test(name) && (argument === undefined || args.some((each) => argument.test(each))),
  );
}
