// The last results of all runbooks, for programs. They appear as one run, which has the time of the newest.
import type { PageSummary } from '../data/page-summary.ts';
import { readPage } from '../data/site-data.ts';
import { listPageResults } from '../data/site-figures.ts';

/** Only a pass of today's files is `pass`, so that no program relies on an older one. */
function chooseOutcome({ verdict, changes }: PageSummary): string {
  if (verdict === 'failed') return 'fail';
  if (verdict === 'could not judge') return 'error';
  return verdict === 'passed' && changes.length === 0 ? 'pass' : 'skip';
}

export async function GET(): Promise<Response> {
  const results = (await listPageResults()).flatMap(({ tested, summary }) =>
    summary.runs[0] ? { file: tested, summary, lastRun: summary.runs[0].startedAt } : [],
  );
  const startedAt = results
    .map(({ lastRun }) => lastRun)
    .toSorted()
    .at(-1);
  const pages = results.map(({ file, summary, lastRun }) => [
    file,
    {
      sha256: summary.changes.includes('steps') ? '' : readPage(file).runbook.sha256,
      outcome: chooseOutcome(summary),
      verdict: summary.verdict,
      durationMs: summary.durationMs,
      failed: summary.failures.flatMap(({ step }) => step ?? []),
      ...(lastRun !== startedAt && { reusedFrom: lastRun }),
    },
  ]);
  const runs = startedAt === undefined ? [] : [{ startedAt, pages: Object.fromEntries(pages) }];
  return Response.json({ schema: 1, runs });
}
