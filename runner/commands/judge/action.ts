// `runbook judge`: says whether the recorded runs still stand for the pages as they are now.
import { NothingToDo } from '../../errors.ts';
import { openPages } from '../../project/pages/open-pages.ts';
import { estimateCosts, judgePages } from '../../project/results/judge-pages.ts';
import { refusePages } from '../../project/runs/prepare-runs.ts';
import { exitCodes } from '../../system/exit-code.ts';
import { type Io, wantsColor } from '../../system/io.ts';
import { describeJudgment } from './document.ts';
import { formatJudgment } from './print.ts';

export interface JudgeOptions {
  readonly json?: boolean;
  readonly config?: string;
}

export async function judgeCommand(
  paths: readonly string[],
  options: JudgeOptions,
  io: Io,
): Promise<number> {
  const opened = await openPages(paths, { ...options, isLive: false }, io);
  if (await refusePages(opened, io)) return exitCodes.usage;
  const judgment = judgePages(opened, 'judge', io.cwd);
  if (judgment.runs.length === 0)
    throw new NothingToDo('No runbook with a test was found in the given paths');
  const document = describeJudgment(judgment, estimateCosts(judgment));
  const look = { sources: opened.sources, color: wantsColor(io.stdout, io.env), paths };
  const text = options.json ? JSON.stringify(document, null, 2) : formatJudgment(document, look);
  await io.stdout.write(`${text}\n`);
  if (document.contradictions.length > 0) return exitCodes.fail;
  return document.mustRun.length > 0 ? exitCodes.error : exitCodes.pass;
}
