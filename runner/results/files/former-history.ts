// Reads the history of results that a site of release 0.3.0 kept in `.runbook/runs.json`, for `runbook record`.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { UserError } from '../../errors.ts';
import { stateFolder } from '../../system/state-folder.ts';
import { isRecordedPass, outcomeSchema, type PageHistory } from '../record/format.ts';

export const formerHistoryFile = join(stateFolder, 'runs.json');

const pageSchema = z.object({
  sha256: z.string(),
  outcome: outcomeSchema,
  /** Present if the page was not executed in this run: when it last was. */
  reusedFrom: z.iso.datetime().optional(),
});

const fileSchema = z.object({
  schema: z.literal(1),
  runs: z.array(z.object({ startedAt: z.iso.datetime(), pages: z.record(z.string(), pageSchema) })),
});

type FormerRun = z.infer<typeof fileSchema>['runs'][number];

/** `root` is the folder of the config. */
export function readFormerHistory(root: string): readonly PageHistory[] {
  const path = join(root, formerHistoryFile);
  if (!existsSync(path)) return [];
  const runs = parseRuns(readFileSync(path, 'utf8'));
  const pages = new Set(runs.flatMap(({ pages }) => Object.keys(pages)));
  return [...pages].map((page) => ({ page, history: convertResults(runs, page) }));
}

function parseRuns(text: string): readonly FormerRun[] {
  try {
    return fileSchema.parse(JSON.parse(text)).runs;
  } catch (cause) {
    throw new UserError(
      `Unexpected content of \`${formerHistoryFile}\`, expected the results that a site of release 0.3.0 has written`,
      'restore the file, or delete it',
      { cause },
    );
  }
}

/** A pass is flaky if the same text of the page had failed in the run before it. */
function convertResults(runs: readonly FormerRun[], page: string): PageHistory['history'] {
  const executed = listExecutions(runs, page);
  return executed.map(({ startedAt, outcome, sha256 }, at) => {
    const before = executed[at - 1];
    const isRetry = before?.sha256 === sha256 && !isRecordedPass(before);
    const isFlaky = isRetry && isRecordedPass({ outcome });
    return { startedAt, outcome, isFlaky: isFlaky || undefined };
  });
}

/** Returns them oldest first. A reused result counts once, and only if the run that executed it is not in the file. */
function listExecutions(runs: readonly FormerRun[], page: string) {
  const executions: (z.infer<typeof pageSchema> & { readonly startedAt: string })[] = [];
  // A page begins after its run does, and before the next run.
  let knownUntil = '';
  for (const [at, { startedAt, pages }] of runs.entries()) {
    const result = pages[page];
    if (result === undefined) continue;
    if (result.reusedFrom === undefined || result.reusedFrom >= knownUntil)
      executions.push({ ...result, startedAt: result.reusedFrom ?? startedAt });
    knownUntil = runs[at + 1]?.startedAt ?? knownUntil;
  }
  return executions;
}
