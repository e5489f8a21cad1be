// Gives a lived-in machine the recorder of `engram-ops changes`, as the installation pages do.
import { type Fleet, installRecorder } from '../../../host/index.ts';
import type { Machine } from '../../../lab/index.ts';
import { Failure } from '../../cli/failure.ts';
import { runProgram } from '../../cli/run-program.ts';
import { waitUntil } from '../../cli/wait.ts';
import { recordedService } from '../../client/recorder.ts';

const timeoutMs = 60_000;

/** Waits until the node is healthy, and has its record. */
export async function makeFirstRecord(machine: Machine): Promise<void> {
  const run: Fleet['run'] = (_host, command, input) =>
    runProgram(
      machine.enter(['/usr/bin/env', '-i', '/bin/sh', '-c', command]),
      process.env,
      timeoutMs,
      input,
    );
  let details: readonly string[] = [];
  const isRecorded = await waitUntil(
    async () => {
      const { lines, recorded } = await installRecorder({
        ...recordedService,
        hosts: [machine.name],
        run,
        mayReload: true,
      });
      details = lines;
      return recorded === 1;
    },
    { timeoutMs, intervalMs: 500 },
  );
  if (!isRecorded) throw new Failure('could-not', `Could not record ${machine.name}`, { details });
}
