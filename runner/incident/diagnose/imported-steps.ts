// The steps of an imported page were written for a person, who reads what a command prints and goes on to the next.

import { namesSetBy } from '../../model/step-variables.ts';
import { saysWhatComesOut } from '../../page/check/rule.ts';
import { readCommands } from '../../page/check/shell/commands.ts';
import { programOf } from '../../page/check/shell/program.ts';
import type { AttemptedStep, StepResult } from '../../run/after-step.ts';

/** These exit with 1 if they find nothing. */
const searches = ['grep', 'egrep', 'fgrep', 'zgrep', 'pgrep', 'rg'];

/** A step that has failed is still reported, and no change is proposed after it. */
export function settleImportedStep(tried: AttemptedStep): StepResult {
  const { step, observation, verdict } = tried;
  if (verdict.outcome !== 'fail' || observation.ending.kind !== 'completed') return { verdict };
  // Later steps would lack its answer or its values.
  if (step.decision !== undefined || namesSetBy(step).length > 0) return { verdict };
  if (!hasFoundNothing(tried)) return { verdict, goesOn: true };
  return {
    verdict: { outcome: 'pass', mismatches: [], assertions: verdict.assertions, captured: {} },
  };
}

function hasFoundNothing({ step, observation: { ending, stderr } }: AttemptedStep): boolean {
  if (saysWhatComesOut(step) || stderr.length > 0) return false;
  if (ending.kind !== 'completed' || ending.exitCode !== 1) return false;
  return readCommands(step.code).some((command) => {
    const { name = '', args = [] } = programOf(command) ?? {};
    // A quiet search is a check, and its exit code is its answer.
    const isQuiet = args.some(({ text }) => /^(?:-\w*q|--quiet$|--silent$)/.test(text));
    return searches.includes(name) && !isQuiet;
  });
}
