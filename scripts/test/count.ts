// Result of one part of `npm test`, and the format of failures at the end of a long log.
import { stripVTControlCharacters } from 'node:util';

export interface Count {
  passed: number;
  failed: number;
  /** Tests that this system has no machines or namespaces for. */
  leftOut?: number;
  /** The failures with a few lines each, for the end of a long log. */
  failures: string[];
  /** The files, or checks, in which everything passed, with the number of their tests. Absent: none is known to. */
  passedFiles?: ReadonlyMap<string, number>;
}

/** What vitest reports of a test about why it did not run. */
export interface Marks {
  tags?: readonly string[];
  meta?: { lacksHosts?: boolean };
}

/** How many tests of this run were left out for lack of hosts. Those of the full run are not part of any other. */
export function countLeftOut(tests: readonly Marks[], isFull: boolean): number {
  return tests.filter(({ meta, tags }) => meta?.lacksHosts && (isFull || !tags?.includes('full')))
    .length;
}

/** Lines shown of a failure's message: a failed step prints its position first and its output last. */
const shownFirst = 40;
const shownLast = 40;

/** The name of a failed test with the beginning and end of its message, enough for a complete failed step. */
export function summary(name: string, message = ''): string {
  const lines = stripVTControlCharacters(message).split('\n');
  const hidden = lines.length - shownFirst - shownLast;
  const shown =
    hidden > 0
      ? [...lines.slice(0, shownFirst), `... ${hidden} lines ...`, ...lines.slice(-shownLast)]
      : lines;
  return [name, ...shown.map((line) => `    ${line.slice(0, 300)}`)].join('\n');
}
