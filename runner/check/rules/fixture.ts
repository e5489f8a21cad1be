import { afterCause, beforeEach } from '../../model/scenario.ts';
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
  for (const [key, name, what] of [
    ['shell', frontMatter.shell, 'command prefix'],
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
    ({ role, title }) =>
      role === 'body' && ![beforeEach, afterCause, 'Always', 'Reboot'].includes(title),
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
