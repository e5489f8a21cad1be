import { afterCause, beforeEach } from '../../model/scenario.ts';
import { type CheckedPage, type Finding, lineSpan, stepSpan } from '../rule.ts';

/** A fixture starts something in Setup, captures the shell prefix that it declares, and has no other steps. */
export function* fixture({ runbook, lines }: CheckedPage): Iterable<Finding> {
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
  const { shell } = frontMatter;
  if (shell !== undefined && !setup.some((step) => step.captures.includes(shell))) {
    const line = lines.findIndex((text) => /^\s+shell:/.test(text)) + 1;
    yield {
      code: 'check/fixture-shell',
      span: lineSpan(lines, Math.max(line, 1)),
      message: `Unexpected \`shell: ${shell}\`, expected a variable that a step of Setup captures`,
      hint: `write \`<${shell}>\` where the output of Setup shows the command prefix`,
    };
  }
  for (const section of sections.filter(
    ({ role, title }) => role === 'body' && ![beforeEach, afterCause, 'Always'].includes(title),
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
