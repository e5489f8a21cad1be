// Judges a recorded run that has no trace. Nothing of it can be replayed, so it holds only until a page is edited. Pure.
import { allSteps } from '../model/outline.ts';
import type { Plan } from '../model/plan.ts';
import { routedSteps } from '../model/route.ts';
import { firstLine } from './doubt.ts';
import { type Locate, listEditedPages } from './edited-pages.ts';
import type { RecordedRun } from './format.ts';
import type { Replay } from './replay.ts';

export function judgeUntraced(
  plan: Plan,
  run: RecordedRun,
  locate: Locate,
): Replay & { readonly isEdited: boolean } {
  const { runbook, route } = plan;
  const edited = [...listEditedPages(plan, run, locate).keys()];
  const reachable = [{ file: runbook.file, steps: allSteps(runbook) }, ...routedSteps(route)];
  const path = [...Map.groupBy(reachable, ({ file }) => file)].flatMap(([file, parts]) =>
    (run.pages[locate(file)]?.steps ?? []).flatMap(({ id, outcome, row }) => {
      const step = parts.flatMap(({ steps }) => steps).find((each) => each.id === id);
      if (step === undefined || outcome !== undefined) return [];
      return { file, step, row, captured: {}, isCertain: !edited.includes(file) };
    }),
  );
  const message = 'The page has been edited, and the record has no output of this run';
  const doubts = edited.map((file) => ({ file, span: firstLine, message }));
  return { isEdited: edited.length > 0, path, doubts };
}
