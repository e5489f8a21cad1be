// Times two checkouts in turn, and prints a line of the table for them.
import { figures, pairedRatio } from '../figures.ts';
import type { Pair } from './checkouts.ts';

const nameWidth = 44;

export function printHeader(): void {
  printLine('', ['before', 'after', 'ratio', 'rounds']);
}

/** `measure` resolves to milliseconds. Prints the medians, and the median of the ratios of each round. */
export async function printRow<Subject>(
  name: string,
  subjects: Pair<Subject>,
  rounds: number,
  measure: (subject: Subject) => Promise<number>,
): Promise<void> {
  const before: number[] = [];
  const after: number[] = [];
  for (let round = 0; round < rounds; round += 1) {
    before.push(await measure(subjects.before));
    after.push(await measure(subjects.after));
  }
  const medians = [before, after].map((sample) => formatSeconds(figures(sample).median));
  printLine(name, [...medians, pairedRatio(after, before).toFixed(2), `${rounds}`]);
}

/** Resolves to milliseconds. */
export async function timeCall(call: () => Promise<unknown>): Promise<number> {
  const begin = performance.now();
  await call();
  return performance.now() - begin;
}

function formatSeconds(ms: number): string {
  return `${(ms / 1_000).toFixed(ms < 10_000 ? 2 : 0)} s`;
}

function printLine(name: string, cells: readonly string[]): void {
  console.log(`${name.padEnd(nameWidth)}${cells.map((cell) => cell.padStart(10)).join('')}`);
}
