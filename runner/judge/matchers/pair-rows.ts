// Gives each line of an unordered sample a line of the output of its own.
import type { TextLine } from '../../model/expectation.ts';
import { isRule } from '../../model/table.ts';
import type { PiecesLine } from './line-shape.ts';
import { matchLine } from './match-line.ts';
import type { Variables } from './placeholder.ts';

export interface Pairing {
  /** For each line of the sample that has a partner, the index of that line in the output. */
  readonly partners: ReadonlyMap<TextLine, number>;
  /** The indexes of the lines of the output that have no partner, and for which no `...` stands. */
  readonly surplus: readonly number[];
}

/** The lines of the sample and of the output that may change places among themselves. */
interface Group {
  readonly lines: readonly TextLine[];
  readonly indexes: readonly number[];
}

export function pairRows(
  expected: readonly TextLine[],
  actual: readonly string[],
  variables: Variables,
): Pairing {
  const partners = new Map<TextLine, number>();
  const surplus: number[] = [];
  for (const group of splitGroups(expected, actual, variables)) {
    const owners = pairGroup(group, actual, variables);
    for (const [index, line] of owners) partners.set(line, index);
    if (group.lines.some(({ kind }) => kind === 'any-lines')) continue;
    for (const index of group.indexes) if (!owners.has(index)) surplus.push(index);
  }
  return { partners, surplus };
}

/** Rules and empty lines keep their places, so that no row counts for a heading, or for another table or record. */
function splitGroups(
  expected: readonly TextLine[],
  actual: readonly string[],
  variables: Variables,
): readonly Group[] {
  const indexes = [...actual.keys()];
  const groups: Group[] = [];
  let lines: TextLine[] = [];
  let from = 0;
  for (const line of expected) {
    const isDivider = line.kind === 'pieces' && (line.source === '' || isRule(line.source));
    const at = isDivider
      ? actual.findIndex((text, index) => index >= from && fits(line, text, variables))
      : -1;
    if (at < 0) {
      lines.push(line);
      continue;
    }
    groups.push({ lines, indexes: indexes.slice(from, at) }, { lines: [line], indexes: [at] });
    lines = [];
    from = at + 1;
  }
  return [...groups, { lines, indexes: indexes.slice(from) }];
}

/**
 * Finds a maximum bipartite matching with augmenting paths. The first fit is not enough, because `<word> | 1` may take
 * the only row that `a | <integer>` fits.
 */
function pairGroup(
  { lines, indexes }: Group,
  actual: readonly string[],
  variables: Variables,
): ReadonlyMap<number, PiecesLine> {
  const owners = new Map<number, PiecesLine>();
  const place = (line: PiecesLine, visited: Set<number>): boolean => {
    const words = listWords(line);
    const suits = (index: number): boolean => {
      const text = actual[index] ?? '';
      return words.every((word) => text.includes(word)) && fits(line, text, variables);
    };
    const canVacate = (index: number): boolean => {
      const owner = owners.get(index);
      if (owner === undefined || visited.has(index) || !suits(index)) return false;
      return place(owner, visited.add(index));
    };
    const found =
      indexes.find((index) => !owners.has(index) && suits(index)) ?? indexes.find(canVacate);
    if (found !== undefined) owners.set(found, line);
    return found !== undefined;
  };
  for (const line of lines) if (line.kind === 'pieces') place(line, new Set());
  return owners;
}

/** Each line is tried against many, and a search for its words rules out most of them quickly. */
function listWords({ pieces }: PiecesLine): readonly string[] {
  return pieces.flatMap((piece) => (typeof piece === 'string' ? (piece.match(/\w+/g) ?? []) : []));
}

function fits(line: PiecesLine, text: string, variables: Variables): boolean {
  return matchLine(line, text, variables).kind === 'match';
}
