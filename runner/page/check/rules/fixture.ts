import { findShellVariable } from '../../../model/plan.ts';
import { fixtureSections, scenarioSteps } from '../../../model/scenario.ts';
import { isChange } from '../../../model/step-class.ts';
import { type CheckedPage, lineSpan, stepSpan, type Violation } from '../rule.ts';

/** A fixture starts something in Setup, captures the shell prefix that it declares, and has no other steps. */
export function* fixture({ runbook, lines }: CheckedPage): Iterable<Violation> {
  const { fixture: frontMatter, sections } = runbook;
  if (frontMatter === undefined) return;
  const setup = sections
    .filter((section) => section.role === 'setup')
    .flatMap((section) => section.steps)
    .filter((step) => step.skipReason === undefined);
  if (setup.length === 0) {
    yield {
      code: 'check/fixture-setup',
      span: lineSpan(lines, 1),
      message:
        'Unexpected fixture without a step in Setup, expected a step that brings the target up',
    };
  }
  const ofScenario = findShellVariable(frontMatter, 'cause');
  for (const [key, name, what] of [
    ['shell', frontMatter.shell, 'command prefix'],
    ['scenarioShell', frontMatter.scenarioShell && ofScenario, 'command prefix'],
    ['record', frontMatter.audit?.record, 'command'],
  ]) {
    if (name === undefined || setup.some((step) => step.captures.includes(name))) continue;
    const line = lines.findIndex((text) => new RegExp(`^\\s+${key}:`).test(text)) + 1;
    yield {
      code: 'check/fixture-shell',
      span: lineSpan(lines, Math.max(line, 1)),
      message: `Unexpected \`${key}: ${name}\`, expected a variable that a step of Setup captures`,
      hint: `write \`<${name}>\` where the output of Setup shows the ${what}`,
    };
  }
  for (const section of sections.filter(
    ({ role, title }) => role === 'body' && !fixtureSections.some((known) => known === title),
  )) {
    for (const step of section.steps) {
      yield {
        code: 'check/fixture-section',
        span: stepSpan(lines, step),
        message: `Unexpected step in the section \`${section.title}\` of a fixture, expected it in Setup or Teardown`,
      };
    }
  }
}

/** The audit runs its steps many times, and compares what each has printed when it has ended. */
export function* auditSteps({ runbook, lines }: CheckedPage): Iterable<Violation> {
  if (runbook.fixture === undefined) return;
  for (const step of scenarioSteps(runbook, 'Audit')) {
    const isPlain = !step.isByHand && !step.background && !step.decision && !step.each;
    if (isPlain && !isChange(step)) continue;
    yield {
      code: 'check/fixture-section',
      span: stepSpan(lines, step),
      message: `Unexpected step \`${step.id}\` below \`## Audit\`, expected a command that only reads, prints and ends`,
      hint: 'move a change to Setup, and use no `by=hand`, `background`, `each` or decision here',
    };
  }
}
