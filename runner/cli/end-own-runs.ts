// On a Ctrl-C after the step has been ended: kills all child processes and removes temporary files at once, without teardown.
import { signalProcess } from '../shell/process-group.ts';
import { findByEnvironment } from '../shell/process-table.ts';
import { ownRuns, removeRunFolder } from '../shell/run-folder.ts';

/** Synchronous, because the process exits right after it. */
export function endOwnRuns(): void {
  for (const run of ownRuns()) {
    for (const pid of findByEnvironment('RB_SESSION', run.runId)) signalProcess(pid, 'SIGKILL');
    removeRunFolder(run);
  }
}
