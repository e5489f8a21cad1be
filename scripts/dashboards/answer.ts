// Runs the Prometheus queries of panels, so that they can be drawn.

import type { DrawnDashboard, QueryResult } from './drawn.ts';
import type { Panel, Target } from './shipped.ts';

export function answerPanels(
  panels: readonly Panel[],
  ask: (query: Target) => Promise<QueryResult['series']>,
): Promise<DrawnDashboard['panels']> {
  return Promise.all(
    panels.map(async (panel) => {
      const queries = panel.datasource?.type === 'prometheus' ? (panel.targets ?? []) : [];
      const answers = queries.map(async (query) => ({ query, series: await ask(query) }));
      return { panel, answers: await Promise.all(answers) };
    }),
  );
}
