// The last results of all runbooks, for programs. They appear as one run, which has the time of the newest.
import type { PageVerdict } from '../data/page-summary.ts';
import { readPage } from '../data/site-data.ts';
import { listPageResults } from '../data/site-figures.ts';

/** Every other verdict is `skip`, so that no program takes an outdated result for a pass. */
const outcomes: Partial<Record<PageVerdict, string>> = {
  passed: 'pass',
  failed: 'fail',
  'could not judge': 'error',
};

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
      outcome: outcomes[summary.verdict] ?? 'skip',
      verdict: summary.verdict,
      durationMs: summary.durationMs,
      failed: summary.failures.flatMap(({ step }) => step ?? []),
      ...(lastRun !== startedAt && { reusedFrom: lastRun }),
    },
  ]);
  const runs = startedAt === undefined ? [] : [{ startedAt, pages: Object.fromEntries(pages) }];
  return Response.json({ schema: 1, runs });
}
