// Runs the fixture's section *Reboot*, and checks that the page's changes have lasted.

import type { PlannedPhase } from '../model/plan.ts';
import { changedHostsVariable } from '../model/scenario.ts';
import type { Session } from '../shell/session.ts';
import { reportCheck } from './audited.ts';
import type { RunState } from './run-state.ts';
import { NoShell } from './shells/no-shell.ts';
import { runUnattended } from './unattended.ts';

export async function proveReboot(
  run: RunState,
  phase: PlannedPhase,
  session: Session | NoShell,
): Promise<void> {
  const hosts = run.audit?.changedHosts ?? [];
  if (!(session instanceof NoShell)) session.export({ [changedHostsVariable]: hosts.join('\n') });
  await runUnattended(run, phase, session);
  const start = performance.now();
  const lost = await run.audit?.recordReboot();
  const reason = 'The reboot took back a change of the page';
  if (lost) reportCheck(run, { id: 'audit-after-reboot', phase: 'outcome', start, reason }, lost);
}
