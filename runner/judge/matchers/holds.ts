// Evaluates the conditions of placeholders for values of any type, with exact arithmetic.
import {
  compareDecimals,
  type Decimal,
  distance,
  magnitude,
  multiplyDecimals,
  parseDecimal,
} from '../../model/decimal.ts';
import type { Condition, Placeholder, ValueType } from '../../model/expectation.ts';
import { isPsqlValue } from '../../model/psql-values.ts';
import { quantityOf } from '../../model/quantity.ts';

/** `operands` are resolved. If a value or an operand has no numeric value, only `other than` can hold. */
export function holds(
  condition: Condition,
  { type, isSqlSize }: Placeholder,
  text: string,
  operands: readonly string[],
): boolean {
  // The limit is read in the same units as the value, so that `16 MB` is always `at most 16MB`.
  const kilo = isSqlSize && isPsqlValue(type, text) ? 1024n : 1000n;
  const value = quantityOf(type, text, kilo);
  if (value !== undefined) return holdsFor(condition, type, value, operands, kilo);
  // Text has no order, so only the spelling is compared.
  return condition.kind === 'other-than' && spell(type, text) !== spell(type, operands[0] ?? '');
}

/** psql's `t` is the same as `true`. */
function spell(type: ValueType, text: string): string {
  if (type !== 'boolean' || !isPsqlValue(type, text)) return text;
  return text === 't' ? 'true' : 'false';
}

/** The same for an already parsed value. */
export function holdsFor(
  condition: Condition,
  type: ValueType,
  value: Decimal,
  operands: readonly string[],
  kilo?: bigint,
): boolean {
  const [first, second] = operands.map((operand) => quantityOf(type, operand, kilo));
  if (first === undefined) return condition.kind === 'other-than';
  const order = compareDecimals(value, first);
  switch (condition.kind) {
    case 'below':
      return order < 0;
    case 'above':
      return order > 0;
    case 'at-most':
      return order <= 0;
    case 'at-least':
      return order >= 0;
    case 'between':
      return order >= 0 && second !== undefined && compareDecimals(value, second) <= 0;
    case 'other-than':
      return order !== 0;
    case 'near': {
      const allowed = toleranceOf(condition.tolerance, type, first, kilo);
      return allowed !== undefined && compareDecimals(distance(value, first), allowed) <= 0;
    }
  }
}

type Tolerance = Extract<Condition, { kind: 'near' }>['tolerance'];

/** Any percentage of zero is zero. */
function toleranceOf(
  { kind, text }: Tolerance,
  type: ValueType,
  of: Decimal,
  kilo?: bigint,
): Decimal | undefined {
  if (kind === 'relative') {
    const share = parseDecimal(text.replace('%', ''));
    return share && multiplyDecimals(magnitude(of), { ...share, exponent: share.exponent - 2 });
  }
  // The difference of two timestamps is a duration; other types have differences of their own type.
  return quantityOf(type === 'timestamp' ? 'duration' : type, text, kilo);
}
