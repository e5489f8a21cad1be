// Says how far a parameter's value from outside may be trusted.
import type { Parameter } from '../../../model/parameter.ts';
import { wantedInstead } from '../../../model/parameter-value.ts';
import type { OutsideValue } from './hazard.ts';

/** For a parameter whose value comes from an alert, a link or an assistant. Undefined: the page spells it out. */
export function classifyLabel(
  parameter: Parameter,
  value: string,
): OutsideValue['origin'] | undefined {
  if (value === parameter.default || parameter.choices !== undefined) return undefined;
  // A pattern such as `.+` says nothing about the value.
  if (parameter.pattern !== undefined && !allowsCommands(parameter)) return 'declared';
  return parameter.pattern === undefined && /^(?:any|string|word|secret)$/.test(parameter.type)
    ? 'label'
    : 'output';
}

/** A pattern such as `.+` or `\S+` is no protection. */
export function allowsCommands(parameter: Parameter): boolean {
  const { example, pattern, default: usual } = parameter;
  const lacksExample = example === '' && usual === undefined;
  // Without a value that fits the pattern, it cannot be probed.
  if (lacksExample && pattern !== undefined) return true;
  const value = lacksExample ? 'plain-text' : example;
  return [';id', '$(id)', '`id`', '|id', '&id', '\nid']
    .flatMap((command) => [value + command, value + command + value])
    .some((probe) => wantedInstead(parameter, probe) === undefined);
}
