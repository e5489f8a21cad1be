// What the lead of a run is told about values and shells that are gone.
import { createHash } from 'node:crypto';
import type { Step } from '../../model/runbook.ts';
import type { ShellParts } from '../../model/shell-parts.ts';
import type { ShellLoss } from '../../run/step-controller.ts';
import { describeParts } from '../screens/briefing.ts';

export function describeMissing(name: string, { outerNames }: Step): string {
  if (outerNames?.includes(name))
    return `\`${name}\` is not set, and nothing on the page sets it in time.`;
  return `\`${name}\` is not set: the step that sets it failed or did not run, or its shell is gone.`;
}

export function describeLoss({ isTold, lost }: ShellLoss, own: ShellParts): string {
  const restored = describeParts({
    ...own,
    variables: own.variables.filter((name) => !lost.variables.includes(name)),
    functions: own.functions.filter((name) => !lost.functions.includes(name)),
  });
  const gone = describeParts(lost);
  return [
    isTold
      ? 'The shell is new.'
      : 'The shell has ended since the last step, and this is a new one.',
    `Set again: parameters and captured values${restored && `, ${restored}`}.`,
    `Lost: ${gone && `${gone}, `}shell options, aliases, traps and background jobs.`,
  ].join(' ');
}

/** Long enough to notice another value, too short to find the value from it. */
export function fingerprint(value: string): string {
  return createHash('sha256').update(value).digest('hex').slice(0, 4);
}
