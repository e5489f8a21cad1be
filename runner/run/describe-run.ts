// The part of a report that says which run it is about.
import type { Plan } from '../model/plan.ts';
import type { RunbookReport, ScenarioReport, StepReport } from '../model/report.ts';

type Described = Omit<RunbookReport, 'outcome' | 'startedAt' | 'durationMs' | 'steps'>;

/** `labels` are those that the scenario has handed to the page, and `values` the variables that it refers to. */
export function describeRun(
  { runbook, scenario, seed, route }: Plan,
  steps: readonly StepReport[] = [],
  { labels = {}, values }: Pick<ScenarioReport, 'labels' | 'values'> = {},
): Described {
  const { file, title, sha256, unmarkedBlocks } = runbook;
  const reached = Object.entries(route?.pages ?? {}).filter(([other]) =>
    steps.some((step) => step.file === other),
  );
  const linked = reached.map(([other, page]) => [other, page.sha256]);
  const digests = [[file, runbook.digest], ...reached.map(([other, page]) => [other, page.digest])];
  const { alert, ends = 'mended', accepts, source } = scenario?.facts ?? {};
  const failed = steps.find(({ outcome }) => outcome === 'fail' || outcome === 'error');
  const owner = route?.pages[failed?.file ?? '']?.owner ?? runbook.runbook?.owner;
  return {
    file,
    ...(scenario && {
      scenario: {
        ...{ file: scenario.file, title: scenario.title, sha256: scenario.sha256, ends },
        ...(alert !== undefined && { alert, labels }),
        ...(values && scenario.facts.firstScreen && { values }),
        ...(accepts && { accepts }),
        ...(source !== undefined && { source }),
      },
    }),
    ...(seed && { seed: seed.given }),
    ...(linked.length > 0 && { linked: Object.fromEntries(linked) }),
    ...(runbook.digest && { digests: Object.fromEntries(digests) }),
    title,
    ...(owner !== undefined && { owner }),
    sha256,
    ...(unmarkedBlocks && { unmarkedBlocks }),
  };
}
