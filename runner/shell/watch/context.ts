// Says how much of a failure a step has dealt with at one place of its code. All functions are pure.

/** From the strictest to the most lenient. */
const tolerances = [
  /** Every failure stops the step. */
  'none',
  /** Before `&&`, a known question may say no. */
  'asked',
  /** Nobody sees the exit code, and any known question inside may say no. */
  'unseen',
  /** The command stands after `!`, so it is meant to fail. */
  'negated',
  /** A condition or `||` sees the exit code, and handles an answer. */
  'tested',
  /** The step reads `$?`, which handles any exit code. */
  'handled',
  /** The step goes on whatever fails inside, as before `|| true`. */
  'waived',
] as const;

export type Tolerance = (typeof tolerances)[number];

/** What follows from a failure that is not tolerated. The shell knows each by its place here. */
export const consequences = [
  'stop',
  /** Nothing runs after the failure, so its exit code is that of the step or of the job. */
  'end',
  /** It is in a loop's condition, and stops the step only if the loop ends. */
  'retry',
] as const;

const purposes = [
  'change',
  /** A step that may change something gets a value or an answer here, so a writer may be cut off by its reader. */
  'lookup',
  'read-only',
] as const;

export interface Context {
  readonly tolerance: Tolerance;
  readonly consequence: (typeof consequences)[number];
  readonly purpose: (typeof purposes)[number];
}

/**
 * A function takes the context of its call, so its body is prepared for all. The shell knows each by its place here, which
 * must fit into one digit of base 64.
 */
export const allContexts: readonly Context[] = tolerances.flatMap((tolerance) =>
  consequences.flatMap((consequence) =>
    purposes.map((purpose) => ({ tolerance, consequence, purpose })),
  ),
);

export function numberContext({ tolerance, consequence, purpose }: Context): number {
  const row =
    tolerances.indexOf(tolerance) * consequences.length + consequences.indexOf(consequence);
  return row * purposes.length + purposes.indexOf(purpose);
}

export function tolerates({ tolerance }: Context, least: Tolerance): boolean {
  return tolerances.indexOf(tolerance) >= tolerances.indexOf(least);
}

export function atLeast(context: Context, tolerance: Tolerance): Context {
  return tolerates(context, tolerance) ? context : { ...context, tolerance };
}

export function notLast(context: Context): Context {
  return context.consequence === 'end' ? { ...context, consequence: 'stop' } : context;
}

export function asLookup(context: Context): Context {
  return context.purpose === 'change' ? { ...context, purpose: 'lookup' } : context;
}

export function retried(context: Context): Context {
  return { ...context, consequence: 'retry' };
}

/** Returns the context of a command whose failure leads to another command. */
export function handledAs(context: Context, tolerance: Tolerance): Context {
  return asLookup(notLast(atLeast(context, tolerance)));
}

/**
 * Returns the context of a command that others follow in its list. `rotate || exit` sees only the last command of
 * `rotate`, so the failure of an earlier one must not lead to a change. `othersOnlyAsk` says that none of them is one.
 */
export function beforeOthers(context: Context, othersOnlyAsk = false): Context {
  const { tolerance, consequence, purpose } = context;
  const onlyLooks = othersOnlyAsk || purpose === 'read-only' || tolerance === 'unseen';
  return {
    tolerance: tolerance === 'waived' || tolerance === 'unseen' ? tolerance : 'none',
    consequence: consequence === 'retry' && onlyLooks ? 'retry' : 'stop',
    purpose,
  };
}

/**
 * Returns the context of a command whose exit code bash discards: one in a substitution, or before a pipe. No condition
 * sees its failure. `feedsQuestion` says that its output goes to a command such as `test`, which changes nothing.
 */
export function discarded(context: Context, feedsQuestion: boolean): Context {
  if (context.tolerance === 'waived') return notLast(context);
  const isInTest = tolerates(context, feedsQuestion ? 'asked' : 'unseen');
  if (isInTest || context.purpose === 'read-only')
    return asLookup(notLast({ ...context, tolerance: 'unseen' }));
  return notLast({ ...context, tolerance: 'none' });
}

/** Returns the context of the commands in `NAME=$(…)`, which gives the assignment its exit code. */
export function assigned(context: Context): Context {
  return context.purpose === 'read-only' ? atLeast(context, 'unseen') : asLookup(context);
}

/** Returns the context of a command before `&`. A job's exit code is judged when the job is collected. */
export function inJob(context: Context): Context {
  const tolerance = context.tolerance === 'waived' ? 'waived' : 'none';
  return { ...context, tolerance, consequence: 'end' };
}
