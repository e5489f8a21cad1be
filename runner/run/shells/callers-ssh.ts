// Keeps a test from going around the scripts that give OpenSSH the test's own home folder.

import { isTest, type Plan, type PlannedPhase } from '../../model/plan.ts';
import type { Step } from '../../model/runbook.ts';
import { isNamed } from '../../shell/test-variables.ts';
import { placeOf } from './open-session.ts';

/** Matches a path such as `/usr/bin/ssh`, but not `/usr/bin/ssh-keygen` or `./bin/ssh`. */
const installedSsh =
  /(?<![\w./}-])(?:\/usr(?:\/local)?|\/opt\/homebrew)?\/bin\/(ssh|scp|sftp)(?![\w./-])/;

/** Returns the reason why the step must not run, if there is one. `captured` are the values of the fixture. */
export function refuseCallersSsh(
  plan: Plan,
  { phase, step }: { readonly phase: PlannedPhase; readonly step: Step },
  captured: Readonly<Record<string, string>>,
): string | undefined {
  const [path, name] = installedSsh.exec(step.code) ?? [];
  if (path === undefined || !isTest(plan) || isNamed('HOME', plan.passEnv ?? [])) return undefined;
  const place = placeOf(plan, phase, captured);
  if (typeof place === 'string' || place.prefix.length > 0) return undefined;
  return `\`${path}\` would use your own ssh settings and keys in this test, so the step has not run. Write \`${name}\`, which gets those of the test`;
}
