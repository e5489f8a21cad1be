// Tells apart the places at which a run meets steps of the same name: on other pages, and in each round of a loop.

/** One step at one place of the run. */
export interface StepPlace {
  readonly step: string;
  /** It is absent for the page on which the run began. */
  readonly page?: string | undefined;
  /** The elements of the loops around it, by variable. */
  readonly each?: Readonly<Record<string, string>> | undefined;
  /** The step is reached only because a decision has led to its section or page. */
  readonly routed?: true | undefined;
}

/** `restart`, or `restart of disk.md for NODE=db-a`. */
export function nameOf({ step, page, each = {} }: StepPlace): string {
  const elements = Object.entries(each).map(([name, value]) => `${name}=${value}`);
  const of = page === undefined ? '' : ` of ${page}`;
  return `${step}${of}${elements.length === 0 ? '' : ` for ${elements.join(', ')}`}`;
}

/** On the same page, and not in another round of a loop. */
export function isNear(one: StepPlace, other: StepPlace): boolean {
  const isSameRound = Object.entries(one.each ?? {}).every(
    ([name, value]) => (other.each?.[name] ?? value) === value,
  );
  return one.page === other.page && isSameRound;
}
