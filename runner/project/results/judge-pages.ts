// Plans every run of the opened pages, and judges them against a record.
import { relative, resolve } from 'node:path';
import { UserError } from '../../errors.ts';
import type { Plan } from '../../model/plan.ts';
import { type CarriedRun, carryOver } from '../../record/carry-over.ts';
import type { Locate } from '../../record/edited-pages.ts';
import type { RecordedRun } from '../../record/format.ts';
import { type Judgment, judgeRecord } from '../../record/judge.ts';
import { expectedDuration } from '../../run/expected-duration.ts';
import type { Io } from '../../system/io.ts';
import { type OpenedPages, openPages } from '../pages/open-pages.ts';
import { checkUntested } from '../pages/untested.ts';
import { planPage } from '../runs/plan-page.ts';
import { splitWrongPages } from '../runs/wrong-pages.ts';
import { readRecords } from './records.ts';

/** `purpose` is the command or option that needs the record. */
export function judgePages(opened: OpenedPages, purpose: string, cwd: string): Judgment {
  const { config, folder } = opened.settings;
  if (config.record === undefined)
    throw new UserError(
      `\`${purpose}\` needs a record of earlier runs, and the config names none`,
      'set `record` to the file that `runbook record` writes; see `runbook explain test-an-edit`',
    );
  const record = readRecords(config.record, folder).flatMap(({ runs }) => runs);
  return judgeRecord(planAll(opened), record, createLocator(folder, cwd));
}

/** For a site. The runs of a page with a mistake stay as they are, so the site shows that page as changed. */
export async function carryOverRecord(
  record: readonly RecordedRun[],
  pages: string,
  place: Pick<Io, 'cwd' | 'env'>,
): Promise<readonly CarriedRun[]> {
  const all = await openPages([pages], { isLive: false }, place);
  const opened = splitWrongPages(all)?.rest;
  if (opened === undefined) return record;
  const locate = createLocator(opened.settings.folder, place.cwd);
  return carryOver(record, judgeRecord(planAll(opened), record, locate), locate);
}

/** Returns how long each plan is likely to take, in milliseconds. */
export function estimateCosts({ runs }: Judgment): (plan: Plan) => number {
  const recorded = new Map(runs.map(({ plan, recorded: run }) => [plan, run?.ms]));
  return (plan) => Math.max(1, recorded.get(plan) ?? expectedDuration(plan));
}

/** Whether or not this system could execute them. */
function planAll({ pages, settings }: OpenedPages): readonly Plan[] {
  return pages
    .filter(({ runbook }) => runbook.runbook !== undefined)
    .flatMap((page) => {
      const { plans, scenarios } = planPage(page, { local: settings.config.local === true });
      return checkUntested(plans) ? scenarios : [...plans, ...scenarios];
    });
}

function createLocator(root: string, cwd: string): Locate {
  const known = new Map<string, string>();
  return (file) => {
    const path = known.get(file) ?? relative(root, resolve(cwd, file));
    known.set(file, path);
    return path;
  };
}
