import type { ValueType } from './expectation.ts';

/** A value that a page needs as input. Available to all its steps as a shell variable. */
export interface Parameter {
  /** Name of the shell variable: upper-case letters, digits, `_`. */
  readonly name: string;
  /** Type of the value; `secret` is masked everywhere. Default `string`. */
  readonly type: ValueType;
  /** One sentence for the person who has to provide the value. */
  readonly description: string;
  /** ECMAScript expression (flag `u`) that the whole value must match. Default: none. */
  readonly pattern?: string;
  /** The allowed values. Default: none, any value. */
  readonly choices?: readonly string[];
  /** For documentation only; never used in a run. Empty if the page gives none. */
  readonly example: string;
  /** Used if there is no other value. Default: none, so a run without a value is refused. */
  readonly default?: string;
  /** Name of the alert label that contains the value. Default: none. */
  readonly label?: string;
  /** The label is an address such as `db-1:9100`, of which the parameter takes the host. Default: no. */
  readonly withoutPort?: boolean;
}

/** Returns the value that an alert gives to a parameter. Null stands for a label in which several alerts differ. */
export function readLabel<Value extends string | null>(
  { label, withoutPort }: Pick<Parameter, 'label' | 'withoutPort'>,
  labels: Readonly<Record<string, Value>>,
): Value | undefined {
  const value = label !== undefined && Object.hasOwn(labels, label) ? labels[label] : undefined;
  if (!withoutPort || typeof value !== 'string') return value;
  // An IPv6 address has a port only if it is in brackets.
  const [, bracketed, host] = /^(?:\[(.+)\]|([^:]+)):\d+$/.exec(value) ?? [];
  return (bracketed ?? host ?? value) as Value;
}
