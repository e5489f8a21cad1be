// Says how much of a failure a step has dealt with at one place of its code. All functions are pure.

/** From the strictest to the most lenient. */
const tolerances = [
  /** Every failure stops the step. */
  'none',
  /** Before `&&`, the command's own exit code 1 without a message is an answer. */
  'asked',
  /** Such a "no" is an answer from any command inside, too. */
  'no',
  /** Any exit code without a message is an answer. */
  'quiet',
  /** The command stands after `!`, so it is meant to fail. */
  'negated',
  /** A condition, `||` or `$?` sees the exit code. */
  'handled',
  /** A loop tries the command again, together with its substitutions. */
  'retried',
  /** The step goes on whatever fails, as before `|| true`. */
  'waived',
] as const;

export type Tolerance = (typeof tolerances)[number];

export interface Context {
  readonly tolerance: Tolerance;
  readonly onlyReads: boolean;
  /** Nothing runs after a failure here, so its exit code is that of the step or of the job. */
  readonly isLast: boolean;
  /** Messages go to a log or into the output, where they cannot be told from an answer. */
  readonly hidesMessages: boolean;
}

/** A function takes the context of its call, so its body is prepared for all. The shell knows each by its place here. */
export const allContexts: readonly Context[] = tolerances.flatMap((tolerance) =>
  [false, true].flatMap((onlyReads) =>
    [false, true].flatMap((isLast) =>
      [false, true].map((hidesMessages) => ({ tolerance, onlyReads, isLast, hidesMessages })),
    ),
  ),
);

export function numberContext(context: Context): number {
  const { tolerance, onlyReads, isLast, hidesMessages } = context;
  const flags = 4 * Number(onlyReads) + 2 * Number(isLast) + Number(hidesMessages);
  return 8 * tolerances.indexOf(tolerance) + flags;
}

export function tolerates({ tolerance }: Context, least: Tolerance): boolean {
  return tolerances.indexOf(tolerance) >= tolerances.indexOf(least);
}

export function atLeast(context: Context, tolerance: Tolerance): Context {
  return tolerates(context, tolerance) ? context : { ...context, tolerance };
}

/** Returns the context of a command whose failure leads to another command. */
export function handledAs(context: Context, tolerance: Tolerance): Context {
  return { ...atLeast(context, tolerance), isLast: false };
}

export function beforeAnd(context: Context): Context {
  return atLeast(context, context.onlyReads ? 'quiet' : 'asked');
}

/**
 * Returns the context of a command that others follow in its list. `rotate || exit` sees only the last command of
 * `rotate`, so an error of an earlier one must not lead to a change.
 */
export function beforeOthers(context: Context): Context {
  const { tolerance, onlyReads } = context;
  if (onlyReads || tolerance === 'waived' || tolerance === 'no')
    return { ...context, isLast: false };
  return { ...context, tolerance: tolerates(context, 'quiet') ? 'quiet' : 'none', isLast: false };
}

/**
 * Returns the context of a command whose exit code bash discards: one in a substitution, or before a pipe. No condition
 * sees its failure. `feedsQuestion` says that its output goes to a command such as `test`, which changes nothing.
 */
export function discarded(context: Context, feedsQuestion: boolean): Context {
  const chooseTolerance = (): Tolerance => {
    if (tolerates(context, 'retried')) return context.tolerance;
    const isHarmless = context.onlyReads || feedsQuestion;
    if (tolerates(context, 'quiet')) return isHarmless ? 'quiet' : 'no';
    if (context.onlyReads || context.tolerance === 'no') return 'no';
    return feedsQuestion && context.tolerance === 'asked' ? 'no' : 'none';
  };
  return { ...context, tolerance: chooseTolerance(), isLast: false };
}

/** Returns the context of a command before `&`. A job's exit code is judged when the job is collected. */
export function inJob(context: Context): Context {
  const tolerance = context.tolerance === 'waived' ? 'waived' : 'none';
  return { ...context, tolerance, isLast: true };
}
