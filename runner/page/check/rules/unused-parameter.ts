import { includeUndos } from '../../../model/outline.ts';
import { type CheckedPage, lineSpan, type Violation } from '../rule.ts';

/** A parameter that no step uses: a leftover, or its name is misspelt somewhere. */
export function* unusedParameter({ runbook, lines }: CheckedPage): Iterable<Violation> {
  const frontMatter = runbook.runbook;
  // The parameter may be used in the fixture, which is another file.
  if (frontMatter === undefined || frontMatter.fixture !== undefined) return;
  const steps = runbook.sections.flatMap((section) => includeUndos(section.steps));
  // Or by a page that a decision leads to.
  if (steps.some(({ decision }) => decision?.rows.some(({ link }) => link?.page))) return;
  const texts = steps.flatMap(({ code, command = '', expectations, decision, each = [] }) => [
    code,
    command,
    ...each.map(({ list }) => list),
    ...(decision?.rows ?? []).flatMap(({ cells }) => cells[0] ?? []),
    ...expectations.map((expectation) => ('source' in expectation ? expectation.source : '')),
  ]);
  for (const { name } of frontMatter.parameters) {
    const used = new RegExp(`\\b${name}\\b`);
    // psql finds its server by such variables.
    if (name.startsWith('PG') && steps.some(({ language }) => language === 'sql')) continue;
    if (texts.some((text) => used.test(text))) continue;
    // The site fills it into commands within the text too.
    if (lines.some((text) => new RegExp(`\`[^\`]*\\$\\{?${name}\\b[^\`]*\``).test(text))) continue;
    const line = lines.findIndex((text) => new RegExp(`^\\s+["']?${name}["']?:`).test(text)) + 1;
    yield {
      code: 'check/unused-parameter',
      span: lineSpan(lines, Math.max(line, 1)),
      message: `Unexpected parameter \`${name}\` that no step uses, expected \`"$${name}"\` in a command`,
    };
  }
}
