import { scenarioSections, scenarioSteps } from '../../../model/scenario.ts';
import { type CheckedPage, lineSpan, saysWhatComesOut, stepSpan, type Violation } from '../rule.ts';

/** A scenario judges its outcome, and has no steps that would never run. */
export function* scenario({ runbook, lines }: CheckedPage): Iterable<Violation> {
  if (runbook.scenario === undefined) return;
  const { accepts } = runbook.scenario;
  const needed = [
    ...(accepts?.includes('mitigated') ? ['Mitigation' as const] : []),
    ...(accepts?.includes('mitigated') && !accepts.includes('fixed') ? [] : ['Outcome' as const]),
  ];
  for (const section of needed.filter(
    (title) => !scenarioSteps(runbook, title).some(saysWhatComesOut),
  )) {
    yield {
      code: 'check/scenario-section',
      span: lineSpan(lines, runbook.sections.find(({ title }) => title === section)?.line ?? 1),
      message: `Unexpected scenario that judges nothing, expected a step with an \`expect\` block below \`## ${section}\``,
    };
  }
  for (const { title, steps } of runbook.sections) {
    if (scenarioSections.some((known) => known === title)) continue;
    for (const step of steps) {
      yield {
        code: 'check/scenario-section',
        span: stepSpan(lines, step),
        message: `Unexpected step in the section \`${title}\` of a scenario, expected it in Cause, By hand, Always, Mitigation, Outcome or Teardown`,
      };
    }
  }
}
