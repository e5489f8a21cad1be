// Result of one part of `npm test`, and the format of failures at the end of a long log.
import { stripVTControlCharacters } from 'node:util';

export interface Count {
  passed: number;
  failed: number;
  leftOut?: LeftOut[];
  /** The failures with a few lines each, for the end of a long log. */
  failures: string[];
  /** The checks that could not decide, each with what it has printed. */
  undecided?: string[];
  durations?: Duration[];
}

/** How long a test file took, with its imports. */
export interface Duration {
  file: string;
  ms: number;
}

/** A test that needs what this system lacks. */
export interface LeftOut {
  file: string;
  test: string;
  lacks: string;
}

/** Gets the result of one file, check or scenario as soon as it is known. */
export type OnResult = (id: string, count: Count) => void;

/** What vitest reports of a test about why it did not run. */
export interface Marks {
  fullName: string;
  tags?: readonly string[];
  meta?: { lacks?: string; scenario?: string };
}

/** Tests of the full run are not part of any other. */
export function listLeftOut(file: string, tests: readonly Marks[], isFull: boolean): LeftOut[] {
  return tests.flatMap(({ meta, tags, fullName }) =>
    meta?.lacks && (isFull || !tags?.includes('full'))
      ? { file, test: fullName, lacks: meta.lacks }
      : [],
  );
}

export function countFailure(name: string, message?: string): Count {
  return { passed: 0, failed: 1, failures: [summary(name, message).trimEnd()] };
}

export function addCounts(counts: readonly Count[]): Required<Count> {
  return {
    passed: counts.reduce((sum, { passed }) => sum + passed, 0),
    failed: counts.reduce((sum, { failed }) => sum + failed, 0),
    failures: counts.flatMap(({ failures }) => failures),
    undecided: counts.flatMap(({ undecided = [] }) => undecided),
    leftOut: counts.flatMap(({ leftOut = [] }) => leftOut),
    durations: counts.flatMap(({ durations = [] }) => durations),
  };
}

export function isGreen({ passed, failed, leftOut = [] }: Count, isStrict: boolean): boolean {
  return passed > 0 && failed === 0 && !(isStrict && leftOut.length > 0);
}

function describeSlowest(durations: readonly Duration[]): string {
  const slowest = durations.toSorted((left, right) => right.ms - left.ms).slice(0, 5);
  const lines = slowest.map(({ file, ms }) => `${(ms / 1000).toFixed(1).padStart(7)} s  ${file}`);
  return ['The slowest files:', ...lines].join('\n');
}

/** The end of a command's output. */
export function describeCount(count: Count, notes: readonly string[], isStrict: boolean): string {
  const { passed, failed, failures, leftOut = [], undecided = [], durations = [] } = count;
  const byFile = Map.groupBy(leftOut, ({ lacks, file }) => `  ${lacks}: ${file}`);
  const named = [...byFile].map(([start, tests]) =>
    tests.length === 1 ? `${start} > ${tests[0]?.test}` : `${start}, ${tests.length} tests`,
  );
  const strictly = isStrict && leftOut.length > 0 ? ', which --strict does not allow' : '';
  const open = undecided.length > 0 ? `, ${undecided.length} not decided` : '';
  const paragraphs = [
    ...(durations.length > 1 ? [describeSlowest(durations)] : []),
    ...(failures.length > 0 ? [`Failed:\n${failures.join('\n')}`] : []),
    ...(named.length > 0 ? [`Left out, because this system lacks:\n${named.join('\n')}`] : []),
    ...(undecided.length > 0 ? [`Not decided:\n${undecided.join('\n')}`] : []),
    ...notes,
    `${passed} passed, ${failed} failed, ${leftOut.length} left out${strictly}${open}`,
  ];
  return `\n${paragraphs.join('\n\n')}`;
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
