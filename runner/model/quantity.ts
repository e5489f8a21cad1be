// The numeric values of typed text, for comparisons.
import { addDecimals, type Decimal, multiplyDecimals, parseDecimal } from './decimal.ts';
import type { ValueType } from './expectation.ts';
import { endOfToken, readTimestamp } from './value-type.ts';

/** Whether values of this type can be greater or less than others. */
export function hasOrder(type: ValueType): boolean {
  return quantities[type] !== undefined;
}

/**
 * The numeric value: numbers as they are, durations and timestamps in milliseconds, sizes in bytes, percentages as the
 * number before the sign. Undefined for types without an order, and for invalid text.
 */
export function quantityOf(type: ValueType, text: string): Decimal | undefined {
  return quantities[type]?.(text);
}

const quantities: Readonly<Partial<Record<ValueType, (text: string) => Decimal | undefined>>> = {
  integer: parseDecimal,
  number: parseDecimal,
  duration: durationMs,
  timestamp: epochMs,
  bytes: byteCount,
  percent: (text) => parseDecimal(text.replace(/ ?%$/, '')),
};

/** Unix milliseconds of an RFC 3339 time, with full precision; undefined for invalid dates. */
function epochMs(text: string): Decimal | undefined {
  const time = readTimestamp(text);
  if (time === undefined) return undefined;
  const { ms, fraction } = time;
  const seconds = { digits: BigInt(ms), exponent: 0 };
  const rest = parseDecimal(`0${fraction}`) ?? zero;
  return addDecimals(seconds, { ...rest, exponent: rest.exponent + 3 });
}

const zero: Decimal = { digits: 0n, exponent: 0 };

const unitMs: Readonly<Record<string, Decimal>> = {
  ns: { digits: 1n, exponent: -6 },
  us: { digits: 1n, exponent: -3 },
  µs: { digits: 1n, exponent: -3 },
  ms: { digits: 1n, exponent: 0 },
  s: { digits: 1n, exponent: 3 },
  m: { digits: 60_000n, exponent: 0 },
  h: { digits: 3_600_000n, exponent: 0 },
};

/** `1.5s` as 1,500, `1m30s` as 90,000. */
function durationMs(text: string): Decimal | undefined {
  if (endOfToken('duration', text, 0) !== text.length) return undefined;
  let total = zero;
  for (const [, amount = '', unit = ''] of text.matchAll(/([\d.]+)([a-z\u00b5]+)/g)) {
    const value = parseDecimal(amount);
    const worth = unitMs[unit];
    if (value === undefined || worth === undefined) return undefined;
    total = addDecimals(total, multiplyDecimals(value, worth));
  }
  return total;
}

/** `1.5 KiB` as 1,536, `20MB` as 20,000,000. */
function byteCount(text: string): Decimal | undefined {
  const [, amount = '', unit = ''] = /^([\d.]+) ?([A-Za-z]*)$/.exec(text) ?? [];
  const value = parseDecimal(amount);
  if (value === undefined || endOfToken('bytes', text, 0) !== text.length) return undefined;
  const power = BigInt(Math.max(0, 'BKMGTPE'.indexOf(unit.charAt(0).toUpperCase())));
  const step = unit.charAt(1) === 'i' ? 1024n : 1000n;
  return multiplyDecimals(value, { digits: unit === '' ? 1n : step ** power, exponent: 0 });
}
