// Adds to a step what it does with its shell, so that neither a run nor a browser has to search its code.
import { listVariables } from '../../model/instruction.ts';
import type { Step } from '../../model/runbook.ts';
import type { ShellFacts } from '../../model/shell-facts.ts';
import { isValidShell, readShellFacts } from '../bash/facts.ts';
import { listEnvironmentReads } from '../bash/handed-code.ts';

export function withShellFacts(step: Step): Step {
  const shell = readFacts(step);
  return Object.keys(shell).length === 0 ? step : { ...step, shell };
}

function readFacts({ language, code, isByHand }: Step): ShellFacts {
  if (language === 'sql') return {};
  // A command for a person may have gaps such as `<host>`, and is then text like any other instruction.
  if (language === 'shell' && (!isByHand || isValidShell(code))) return readShellFacts(code);
  const names = isByHand ? listVariables(code) : listEnvironmentReads(code);
  return names.length === 0 ? {} : { reads: [...new Set(names)].map((name) => ({ name })) };
}
