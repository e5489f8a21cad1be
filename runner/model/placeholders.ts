import type { Expectation, JsonPattern, Operand, Placeholder } from './expectation.ts';

/** All placeholders of an expectation, in reading order. */
export function placeholdersOf(expectation: Expectation): readonly Placeholder[] {
  switch (expectation.kind) {
    case 'text':
    case 'absent':
      return expectation.lines.flatMap((line) =>
        line.kind === 'pieces' ? line.pieces.filter((piece) => typeof piece !== 'string') : [],
      );
    case 'json':
      return placeholdersIn(expectation.pattern);
    default:
      return [];
  }
}

function placeholdersIn(pattern: JsonPattern | { readonly kind: 'rest' }): readonly Placeholder[] {
  switch (pattern.kind) {
    case 'placeholder':
      return [pattern.placeholder];
    case 'object':
      return pattern.members.flatMap(([, value]) => placeholdersIn(value));
    case 'array':
      return pattern.items.flatMap(placeholdersIn);
    default:
      return [];
  }
}

/** Returns all values with which a placeholder compares the output. */
export function operandsOf({ equals, condition }: Placeholder): readonly Operand[] {
  if (condition === undefined) return equals ? [equals] : [];
  return condition.kind === 'between' ? [condition.low, condition.high] : [condition.operand];
}
