// Pages that cannot run, in a run of several: their mistakes are reported beside the verdicts of the others.
import type { Plan } from '../../model/plan.ts';
import type { Runbook } from '../../model/runbook.ts';
import { filesOf, type LoadedPage } from '../pages/load-pages.ts';
import type { OpenedPages } from '../pages/open-pages.ts';

export interface WrongPage {
  /** Without phases. */
  readonly plan: Plan;
  readonly reason: string;
}

/**
 * Splits off the pages with an error in themselves or in what they need, and the scenarios with one. Undefined if no
 * runbook would be left.
 */
export function splitWrongPages(
  opened: OpenedPages,
): { readonly rest: OpenedPages; readonly wrong: readonly WrongPage[] } | undefined {
  const errors = opened.diagnostics.filter(({ severity }) => severity === 'error');
  const wrong: WrongPage[] = [];
  const isRight = (page: LoadedPage): boolean => {
    if (errors.length === 0) return true;
    const files = new Set(filesOf(page));
    const error = errors.find(({ file }) => files.has(file));
    if (error === undefined) return true;
    const place = `${error.file === page.runbook.file ? '' : `${error.file} `}line ${error.span.line}`;
    wrong.push(wrongPage(page.runbook, `${error.message} (${place}, ${error.code})`));
    return false;
  };
  const rest = opened.pages.flatMap(({ scenarios, ...page }): readonly LoadedPage[] => {
    if (!isRight(page)) return [];
    const right = scenarios?.filter(({ scenario, ...others }) =>
      isRight({ ...others, runbook: scenario }),
    );
    return [{ ...page, ...(right && { scenarios: right }) }];
  });
  const canRun = ({ runbook, needsScenario, scenarios = [] }: LoadedPage): boolean =>
    runbook.runbook !== undefined && (!needsScenario || scenarios.length > 0);
  if (!rest.some(canRun)) return undefined;
  return { rest: { ...opened, pages: rest }, wrong };
}

export function wrongPage(runbook: Runbook, reason: string): WrongPage {
  return { plan: { runbook, phases: [], timeoutMs: 0, parameters: {}, secrets: [] }, reason };
}
