// Reads `<!-- tab: PLATFORM=systemd -->` below a heading: a section that runs for one value of a parameter.
import type { Loop } from '../../model/decision.ts';
import type { Parameter } from '../../model/parameter.ts';
import type { Heading } from '../../model/runbook.ts';
import type { SourceSpan } from '../../model/source.ts';
import type { Report } from './diagnostics.ts';

export interface TabBlock {
  readonly kind: 'tab';
  readonly name: string;
  readonly value: string;
  readonly span: SourceSpan;
  /** That of the heading directly before it. */
  readonly headingLine: number | undefined;
}

export function tabComment(line: string): Pick<TabBlock, 'name' | 'value'> | undefined {
  const [, name, value = ''] = /^\s*<!--\s*tab[\s:]+(\w+)\s*=\s*(.*?)\s*-->\s*$/i.exec(line) ?? [];
  return name === undefined ? undefined : { name, value };
}

type Tab = TabBlock & { readonly heading: Heading };

/** Tabs that follow each other must cover all choices, so that no value passes by running nothing. */
export function readTabs(
  blocks: readonly TabBlock[],
  headings: readonly Heading[],
  parameters: readonly Parameter[],
  report: Report,
): readonly { readonly heading: Heading; readonly loop: Loop }[] {
  const groups: [Tab, ...Tab[]][] = [];
  for (const block of blocks) {
    const heading = headings.find(({ line }) => line === block.headingLine);
    if (heading === undefined) {
      report('parse/tab', block.span, 'Put the `tab` comment directly below a heading');
      continue;
    }
    const group = groups.find(
      (tabs) => tabs[0].name === block.name && tabs.at(-1)?.heading.lastLine === heading.line - 1,
    );
    if (group === undefined) groups.push([{ ...block, heading }]);
    else group.push({ ...block, heading });
  }
  for (const group of groups) {
    const { name, span } = group[0];
    const { choices, type } = parameters.find((parameter) => parameter.name === name) ?? {};
    const [wanted, found] = [listed(choices ?? []), listed(group.map(({ value }) => value))];
    if (choices === undefined || type === 'list')
      report(
        'parse/tab',
        span,
        `Tabs need a parameter \`${name}\` that takes one of its \`choices\``,
      );
    else if (wanted !== found)
      report('parse/tab', span, `Unexpected tabs for ${found}, expected one each for ${wanted}`);
  }
  return groups.flat().map(({ heading, name, value }) => ({
    heading,
    loop: { element: name, list: name, only: value, scope: `#${heading.anchor}` },
  }));
}

function listed(values: readonly string[]): string {
  return values
    .toSorted()
    .map((value) => `\`${value}\``)
    .join(', ');
}
