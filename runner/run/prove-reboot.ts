// Runs the fixture's section *Reboot*, and checks that the page's changes have lasted.
import type { Session } from '../execute/session.ts';
import type { PlannedPhase } from '../model/plan.ts';
import { changedHostsVariable } from '../model/scenario.ts';
import { reportCheck } from './audited.ts';
import { NoShell } from './no-shell.ts';
import type { RunState } from './run-state.ts';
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
