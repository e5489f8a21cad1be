// `runbook guide`: leads one person through one page, step by step.

import { exitCodes } from '../../cli/exit-code.ts';
import { type Io, wantsColor } from '../../cli/io.ts';
import { type OpenedPages, onlyPage, openPages } from '../../cli/open-pages.ts';
import { onlyOverlooked, printDiagnostics, summarize } from '../../cli/print-diagnostics.ts';
import { UserError } from '../../errors.ts';
import { removeStaleRuns } from '../../execute/run-folder.ts';
import { guidePage } from './guide-page.ts';
import type { GuideCommandOptions } from './guide-request.ts';
import { LeftAtStart } from './questions.ts';
import { refuseEmptyRollback } from './rollback.ts';

export async function guideCommand(
  path: string,
  options: GuideCommandOptions,
  io: Io,
): Promise<number> {
  refuseWithoutTerminal(path, io);
  refuseContradictions(options);
  const opened = await openPages([path], options, io);
  if (await refusePage(opened, io)) return exitCodes.usage;
  const { runbook, fixture } = onlyPage(opened, path);
  if (runbook.runbook === undefined) {
    throw new UserError(
      `Unexpected page \`${path}\` without a \`runbook:\` key, expected a runbook`,
      'reference pages never run, and fixtures run only with their runbooks',
    );
  }
  if (options.rollback === true) refuseEmptyRollback(runbook);
  await removeStaleRuns();
  const terminal = await io.stdin.openTerminal(io.signal);
  try {
    return await guidePage({ opened, runbook, fixture, options, terminal, io });
  } catch (error) {
    if (!(error instanceof LeftAtStart)) throw error;
    await terminal.print('Nothing was run.\n');
    return exitCodes.interrupted;
  }
}

function refuseWithoutTerminal(path: string, io: Io): void {
  if (io.stdin.isTerminal && io.stdout.isTerminal) return;
  const which = io.stdin.isTerminal ? 'standard output' : 'standard input';
  throw new UserError(
    `\`guide\` asks before each step, so it needs a terminal: ${which} is not one`,
    `\`runbook run ${path}\` runs without asking`,
  );
}

function refuseContradictions({ fixture, target, resume, rollback }: GuideCommandOptions): void {
  if (fixture !== true) return;
  if (target !== undefined) {
    throw new UserError(
      `Unexpected \`--target ${target}\` with \`--fixture\`, expected only one of them`,
    );
  }
  if (rollback === true) {
    throw new UserError(
      '`--rollback` does not work with `--fixture`: a practice run takes Rollback after the steps',
    );
  }
  if (resume === true) {
    throw new UserError(
      '`--resume` does not work with `--fixture`: the earlier fixture was removed when its guide ended',
    );
  }
}

/** Refuses pages with errors. Warnings are for the page's author, unless a part of the page only seems to count. */
async function refusePage({ diagnostics, sources }: OpenedPages, io: Io): Promise<boolean> {
  const errors = diagnostics.filter(
    ({ severity, code }) => severity === 'error' && !code.startsWith('check/'),
  );
  const shown = errors.length === 0 ? onlyOverlooked(diagnostics) : errors;
  await printDiagnostics(shown, sources, { output: io.stderr, env: io.env });
  if (errors.length === 0) return false;
  const summary = summarize(errors, sources.size, wantsColor(io.stderr, io.env));
  await io.stderr.write(`${summary}, nothing was run\n`);
  return true;
}
