// Sends the events of a run to all reporters: at most one prints, the others write files.
import { relative, resolve } from 'node:path';
import type { RunEvent } from '../../model/event.ts';
import type { RunReport } from '../../model/report.ts';
import { createEventQueue } from '../../run/schedule/event-queue.ts';
import { type Io, isLive, wantsColor } from '../../system/io.ts';
import { randomWord } from '../../system/random-word.ts';
import { annotationRoot } from '../../system/repository.ts';
import { writeReport } from '../../system/write-report.ts';
import type { ReportOptions } from '../report/reporter.ts';
import { reporters } from '../report/reporters.ts';
import { removeReports } from './old-reports.ts';
import type { ReporterChoice } from './reporter-option.ts';

/** Resolves when all reporters have finished and every file is written. */
export async function reportRun(
  events: AsyncIterable<RunEvent>,
  choices: readonly ReporterChoice[],
  io: Io,
  shown: Pick<ReportOptions, 'showsAttempts'> = {},
): Promise<RunReport> {
  removeReports(choices, io.cwd);
  const queues = choices.map(() => createEventQueue<RunEvent>());
  let failure: { readonly error: unknown } | undefined;
  const readers = choices.map(async (choice, index) => {
    const queue = queues[index];
    if (queue !== undefined) await runReporter(choice, queue, io, { ...optionsFor(io), ...shown });
  });
  const done = Promise.all(readers).catch((error: unknown) => {
    failure = { error };
  });
  let report: RunReport | undefined;
  try {
    for await (const event of events) {
      if (event.kind === 'run-finished') report = event.report;
      for (const queue of queues) queue.push(event);
      // The output can no longer be written. Leaving the loop interrupts the run, including its teardown.
      if (failure !== undefined) break;
    }
  } catch (error) {
    failure = { error };
  }
  for (const queue of queues) queue.close();
  await done;
  if (failure !== undefined) throw failure.error;
  if (report === undefined) throw new Error('The events ended without `run-finished`');
  return report;
}

async function runReporter(
  { name, file }: ReporterChoice,
  events: AsyncIterable<RunEvent>,
  io: Io,
  options: ReportOptions,
): Promise<void> {
  const reporter = await reporters[name]();
  if (file === undefined) {
    for await (const piece of reporter(events, options)) await io.stdout.write(piece);
    return;
  }
  const pieces: string[] = [];
  const plain = { ...options, color: false, live: false };
  for await (const piece of reporter(events, plain)) pieces.push(piece);
  writeReport(resolve(io.cwd, file), pieces.join(''));
}

function optionsFor({ stdout, env, cwd }: Io): ReportOptions {
  return {
    color: wantsColor(stdout, env),
    live: isLive(stdout, env),
    columns: stdout.columns,
    token: randomWord(),
    folder: relative(annotationRoot({ cwd, env }), cwd),
  };
}
