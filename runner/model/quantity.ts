// The numeric values of typed text, for comparisons.
import { addDecimals, type Decimal, multiplyDecimals, parseDecimal } from './decimal.ts';
import type { ValueType } from './expectation.ts';
import { isPrintedValue, isPsqlValue, splitPsqlTime } from './psql-values.ts';
import { endOfToken, readTimestamp } from './value-type.ts';

/** Whether values of this type can be greater or less than others. */
export function hasOrder(type: ValueType): boolean {
  return quantities[type] !== undefined;
}

/**
 * The numeric value: numbers as they are, durations and timestamps in milliseconds, sizes in bytes, percentages as the
 * number before the sign. Undefined for types without an order, and for invalid text. `kilo` is the number of bytes in
 * a `kB`.
 */
export function quantityOf(type: ValueType, text: string, kilo = 1000n): Decimal | undefined {
  return quantities[type]?.(text, kilo);
}

type ReadQuantity = (text: string, kilo: bigint) => Decimal | undefined;

const quantities: Readonly<Partial<Record<ValueType, ReadQuantity>>> = {
  integer: parseDecimal,
  number: parseDecimal,
  duration: (text) => (isPsqlValue('duration', text) ? intervalMs(text) : durationMs(text)),
  timestamp: (text) => (isPsqlValue('timestamp', text) ? psqlEpochMs(text) : epochMs(text)),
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

/** The same for a time as psql prints it. One without a zone is counted as if it were in UTC. */
function psqlEpochMs(text: string): Decimal | undefined {
  const { local, offset } = splitPsqlTime(text);
  const ms = epochMs(`${local}Z`);
  return ms && addDecimals(ms, multiplyDecimals(clockMs(offset), minusOne));
}

const minusOne: Decimal = { digits: -1n, exponent: 0 };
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

/** PostgreSQL compares intervals as if each month had 30 days. */
const unitDays: Readonly<Record<string, bigint>> = { year: 360n, mon: 30n, day: 1n };

/** `1 day -00:00:01` as 86,399,000. Each part has its own sign. */
function intervalMs(text: string): Decimal {
  let days = 0n;
  for (const [, amount = '', unit = ''] of text.matchAll(/(-?\d+) (year|mon|day)/g))
    days += BigInt(amount) * (unitDays[unit] ?? 0n);
  const [clock = ''] = /\S+:\S+/.exec(text) ?? [];
  return addDecimals({ digits: days * 86_400_000n, exponent: 0 }, clockMs(clock));
}

/** `-01:30` as -5,400,000, `00:00:01.5` as 1,500, and the empty text as 0. */
function clockMs(text: string): Decimal {
  const [hours = '', minutes = '', seconds = '0'] = text.replace(/^[+-]/, '').split(':');
  const whole = { digits: BigInt(hours) * 3600n + BigInt(minutes) * 60n, exponent: 0 };
  const total = addDecimals(whole, parseDecimal(seconds) ?? zero);
  return multiplyDecimals(total, { digits: text.startsWith('-') ? -1n : 1n, exponent: 3 });
}

/** `1.5 KiB` as 1,536, `20MB` as 20,000,000. */
function byteCount(text: string, kilo: bigint): Decimal | undefined {
  const [, amount = '', unit = ''] = /^(-?[\d.]+) ?([A-Za-z]*)$/.exec(text) ?? [];
  const value = parseDecimal(amount);
  if (value === undefined || !isPrintedValue('bytes', text)) return undefined;
  const power = BigInt(Math.max(0, 'BKMGTPE'.indexOf(unit.charAt(0).toUpperCase())));
  const step = unit.charAt(1) === 'i' ? 1024n : kilo;
  return multiplyDecimals(value, { digits: unit === '' ? 1n : step ** power, exponent: 0 });
}
