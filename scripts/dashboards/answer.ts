// Runs the Prometheus queries of panels, so that they can be drawn.
import type { Panel, Target } from '../../test/deployments/dashboards/shipped.ts';
import type { Answer, DrawnDashboard } from './drawn.ts';

export function answerPanels(
  panels: readonly Panel[],
  ask: (query: Target) => Promise<Answer['series']>,
): Promise<DrawnDashboard['panels']> {
  return Promise.all(
    panels.map(async (panel) => {
      const queries = panel.datasource?.type === 'prometheus' ? (panel.targets ?? []) : [];
      const answers = queries.map(async (query) => ({ query, series: await ask(query) }));
      return { panel, answers: await Promise.all(answers) };
    }),
  );
}
