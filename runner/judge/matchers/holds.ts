// Evaluates the conditions of placeholders for values of any type, with exact arithmetic.
import {
  compareDecimals,
  type Decimal,
  distance,
  magnitude,
  multiplyDecimals,
  parseDecimal,
} from '../../model/decimal.ts';
import type { Condition, ValueType } from '../../model/expectation.ts';
import { quantityOf } from '../../model/quantity.ts';

/** `operands` are resolved. If a value or an operand has no numeric value, only `other than` can hold. */
export function holds(
  condition: Condition,
  type: ValueType,
  text: string,
  operands: readonly string[],
): boolean {
  const value = quantityOf(type, text);
  // Text has no order, so only the spelling is compared.
  if (value === undefined) return condition.kind === 'other-than' && text !== operands[0];
  return holdsFor(condition, type, value, operands);
}

/** The same for an already parsed value. */
export function holdsFor(
  condition: Condition,
  type: ValueType,
  value: Decimal,
  operands: readonly string[],
): boolean {
  const [first, second] = operands.map((operand) => quantityOf(type, operand));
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
      const allowed = toleranceOf(condition.tolerance, type, first);
      return allowed !== undefined && compareDecimals(distance(value, first), allowed) <= 0;
    }
  }
}

type Tolerance = Extract<Condition, { kind: 'near' }>['tolerance'];

/** Any percentage of zero is zero. */
function toleranceOf({ kind, text }: Tolerance, type: ValueType, of: Decimal): Decimal | undefined {
  if (kind === 'relative') {
    const share = parseDecimal(text.replace('%', ''));
    return share && multiplyDecimals(magnitude(of), { ...share, exponent: share.exponent - 2 });
  }
  // The difference of two timestamps is a duration; other types have differences of their own type.
  return quantityOf(type === 'timestamp' ? 'duration' : type, text);
}
