import type { Section } from '../../../model/runbook.ts';
import { type CheckedPage, lineSpan, type Violation } from '../rule.ts';
import { listRequired, listTitles, type TemplateSection } from '../template.ts';

/** All runbooks have the template's sections in the same order, so that readers find them quickly in an incident. */
export function* sections({ runbook, lines, template }: CheckedPage): Iterable<Violation> {
  if (runbook.runbook === undefined) return;
  let previous: Section | undefined;
  for (const wanted of listRequired(template, runbook)) {
    const found = findSection(runbook.sections, wanted);
    if (found === undefined) {
      // A missing step is reported by a rule of its own.
      if (wanted.contains === 'steps') continue;
      yield {
        code: 'check/missing-section',
        span: lineSpan(lines, previous?.line ?? 1),
        message: `Missing section: add \`## ${wanted.title}\`${previous?.title ? ` after \`## ${previous.title}\`` : ''}`,
      };
      continue;
    }
    if (previous !== undefined && found.line < previous.line) {
      yield {
        code: 'check/section-order',
        span: lineSpan(lines, found.line),
        message: `Unexpected section \`${found.title}\` above \`${previous.title}\`, expected it below`,
      };
    } else previous = found;
    if (wanted.contains === 'table' && found.hasTable !== true) {
      yield {
        code: 'check/section-content',
        span: lineSpan(lines, found.line),
        message: `Unexpected section \`${found.title}\` without a table, expected one`,
        hint: 'such as `| symptom | cause | what to do |`',
      };
    }
  }
}

function findSection(all: readonly Section[], wanted: TemplateSection): Section | undefined {
  const titles = listTitles(wanted);
  const named = all.find((section) => titles.includes(section.title.toLowerCase()));
  if (wanted.contains !== 'steps' || (named?.steps.length ?? 0) > 0) return named;
  return all.find((section) => section.role === 'body' && section.steps.length > 0);
}
