// Reads `each=NODE` and `each="NODE in OLD_NODES"`, on a step or in a comment below a heading.
import type { Loop } from '../../model/decision.ts';
import { isReservedVariable } from '../../model/reserved-variables.ts';

export const expectedLoop =
  'a variable such as `each=NODE` for the list `NODES`, or `each="NODE in PEERS"`';

export function readLoop(value: string): Omit<Loop, 'scope'> | undefined {
  const [, element, named] = /^([A-Z][A-Z0-9_]*)(?: in \$?([A-Z][A-Z0-9_]*))?$/.exec(value) ?? [];
  if (element === undefined || isReservedVariable(element) || element === named) return undefined;
  return { element, list: named ?? `${element}S` };
}

/** The value in `<!-- each=… -->`; empty for a comment that only resembles one. */
export function loopComment(line: string): string | undefined {
  if (!/^\s*<!--\s*each(?:\s*[=:]|\s+\$?[A-Z][A-Z0-9_]+\b)/.test(line)) return undefined;
  const [, quoted, bare] = /^\s*<!--\s*each=(?:"([^"]*)"|(\S+?))\s*-->\s*$/.exec(line) ?? [];
  return quoted ?? bare ?? '';
}
