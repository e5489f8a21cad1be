// `runbook judge`: says whether the recorded runs still hold for the pages and their inputs as they are now.
import { NothingToDo } from '../../../errors.ts';
import { openPages } from '../../../project/pages/open-pages.ts';
import {
  createLocator,
  findRecordPlace,
  judgePlans,
  planAll,
} from '../../../project/results/judge-pages.ts';
import { watchSurroundings } from '../../../project/results/surroundings.ts';
import { refusePages } from '../../../project/runs/prepare-runs.ts';
import { exitCodes } from '../../../system/exit-code.ts';
import { type Io, wantsColor } from '../../../system/io.ts';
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
  const plans = planAll(opened);
  if (plans.length === 0)
    throw new NothingToDo('No runbook with a test was found in the given paths');
  const { settings } = opened;
  const { surroundingsOf, problem } = (await watchSurroundings(settings, io))(plans);
  if (problem !== undefined) await io.stderr.write(`note: ${problem.message}, so no run holds\n`);
  const locate = createLocator(settings.folder, io.cwd);
  const question = { locate, surroundingsOf, isForPlan: false };
  const document = describeJudgment(judgePlans(plans, findRecordPlace(settings), question));
  const look = { sources: opened.sources, color: wantsColor(io.stdout, io.env), paths };
  const text = options.json ? JSON.stringify(document, null, 2) : formatJudgment(document, look);
  await io.stdout.write(`${text}\n`);
  if (document.contradictions.length > 0) return exitCodes.fail;
  return document.mustRun.length > 0 ? exitCodes.error : exitCodes.pass;
}
