// Completes the HTML of a runbook with what can change without its text, because the rendered Markdown is cached between
// builds: fields, verdicts, examples, and the rows of a shared table.
import {
  allSteps,
  type DecisionRow,
  SiteLibrary,
  targetOf,
} from '../../runner/incident/log/index.ts';
import type { Wording } from '../labels/translate.ts';
import type { Example } from '../output/example.ts';
import { fillFieldSlots } from '../output/fields.ts';
import { showSharedRows } from '../output/shared-rows.ts';
import { fillOutputSlots } from '../output/step-output.ts';
import { fillVerdictSlots } from '../text/verdict-badge.ts';
import { stepExamples } from './examples.ts';
import { publishLibrary } from './library.ts';
import { placeFields } from './page-parameters.ts';
import { findTests, publishedPage, readPage } from './site-data.ts';
import { judgeSteps } from './step-results.ts';

/** The pages do not change during a build, but they do under the dev server. */
let built: SiteLibrary | undefined;

/** Without `examples`, the steps show those of the page's tests. */
export async function completeSteps(
  html: string,
  file: string,
  wording: Wording,
  examples?: ReadonlyMap<string, Example>,
): Promise<string> {
  const { tested, summary } = findTests(file);
  const page = publishedPage(tested);
  const { runbook, text } = readPage(file);
  const withFields = fillFieldSlots(html, placeFields(runbook, text).bySteps, wording);
  const judged = fillVerdictSlots(withFields, judgeSteps(summary.steps, summary.file), wording);
  const filled = fillOutputSlots(
    judged,
    page.steps,
    examples ?? stepExamples(summary, readPage(tested).runbook),
    wording,
  );
  const rows = page.steps.flatMap(({ decision }) => decision?.rows ?? []);
  if (!rows.some(({ when }) => when.kind === 'shared')) return filled;

  const library = built ?? new SiteLibrary(await publishLibrary());
  if (import.meta.env.PROD) built = library;
  const own = library.getPage(file);
  const findUrl = (row: DecisionRow): string => {
    const target = library.pages.get(targetOf(own, row, library)?.file ?? '');
    const path = target === own ? '' : (target?.url ?? row.link?.page);
    return `${path}${row.link?.anchor ? `#${row.link.anchor}` : ''}`;
  };
  return showSharedRows(filled, allSteps(own), { page: own, findUrl, wording });
}
