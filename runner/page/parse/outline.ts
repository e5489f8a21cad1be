// The headings of a page, and what they mean for the steps below them: loops, tabs, and remedies off the main path.
import Slugger from 'github-slugger';
import type { Loop } from '../../model/decision.ts';
import { findHeading, isBelow } from '../../model/outline.ts';
import type { Parameter } from '../../model/parameter.ts';
import type { Heading, Section, Step } from '../../model/runbook.ts';
import type { PageBlock } from './blocks.ts';
import type { Report } from './diagnostics.ts';
import { expectedLoop, readLoop } from './loop.ts';
import { readTabs } from './tabs.ts';

/** Anchors are those of GitHub and of most site generators. */
export function readHeadings(
  blocks: readonly PageBlock[],
  lines: readonly string[],
): readonly Heading[] {
  const slugger = new Slugger();
  const found = blocks.filter((block) => block.kind === 'heading');
  return found.map(({ title, depth, span: { line } }, index) => {
    let after = index + 1;
    while ((found[after]?.depth ?? 0) > depth) after += 1;
    const next = found[after];
    const anchor = /\{#([^\s}]+)\}$/.exec(title)?.[1] ?? slugger.slug(title);
    const above = readAnchorsAbove(lines, line);
    const formerAnchors = [...above.matchAll(anchorTag)].map(([, id = '']) => id);
    const lastLine = next === undefined ? lines.length : next.span.line - 1;
    return {
      anchor,
      ...(formerAnchors.length > 0 && { formerAnchors }),
      title,
      line,
      lastLine,
    };
  });
}

const anchorTag = /<a (?:id|name)=["']([^"'<>]+)["']><\/a>/g;

/** Returns the lines directly above a heading that have nothing but anchors. */
function readAnchorsAbove(lines: readonly string[], line: number): string {
  let first = line - 1;
  while (lines[first - 1]?.replaceAll(anchorTag, '').trim() === '') first -= 1;
  return lines.slice(first, line - 1).join('');
}

function updateAnchors(step: Step, headings: readonly Heading[]): Step {
  if (step.decision === undefined) return step;
  const rows = step.decision.rows.map((row) => {
    const heading =
      row.link?.page === '' && row.link.anchor && findHeading({ headings }, row.link.anchor);
    return heading ? { ...row, link: { page: '', anchor: heading.anchor } } : row;
  });
  return { ...step, decision: { ...step.decision, rows } };
}

export function withOutline(
  written: readonly Section[],
  {
    headings,
    blocks,
    parameters,
    lines,
  }: {
    readonly lines: readonly string[];
    readonly headings: readonly Heading[];
    readonly blocks: readonly PageBlock[];
    readonly parameters: readonly Parameter[];
  },
  report: Report,
): readonly Section[] {
  const sections = headings.some(({ formerAnchors }) => formerAnchors)
    ? written.map((section) => ({
        ...section,
        steps: section.steps.map((step) => updateAnchors(step, headings)),
      }))
    : written;
  const tabs = blocks.filter((block) => block.kind === 'tab');
  for (const { span } of tabs)
    if (sections.findLast(({ line }) => line < span.line)?.role === 'teardown')
      report('parse/tab', span, 'Teardown cannot have tabs: use `case` in its step');
  const loops = [
    ...readSectionLoops(headings, blocks, report),
    ...readTabs(tabs, headings, parameters, report),
  ].sort((a, b) => a.heading.line - b.heading.line);
  const linked = new Set(
    sections
      .flatMap(({ steps }) => steps)
      .flatMap(({ decision }) => decision?.rows ?? [])
      .flatMap(({ action, link }) =>
        (action === 'remedy' || action === 'stop') && link?.page === '' ? link.anchor : [],
      ),
  );
  for (const heading of headings) if (isAside(heading, lines)) linked.add(heading.anchor);
  if (loops.length === 0 && linked.size === 0) return sections;
  const place = (step: Step): Step => {
    const remedy = headings.findLast((each) => linked.has(each.anchor) && isBelow(each, step));
    // A remedy inside a repeated section serves the element whose step led to it.
    const around = loops.filter(
      ({ heading }) => isBelow(heading, step) && heading.line >= (remedy?.line ?? 0),
    );
    const each = [...around.map(({ loop }) => loop), ...(step.each ?? [])];
    return { ...step, ...(remedy && { remedy: remedy.anchor }), ...(each.length > 0 && { each }) };
  };
  return sections.map((section) => ({ ...section, steps: section.steps.map(place) }));
}

/** A section with the comment `<!-- aside -->` is off the main path, although no row leads to it. */
function isAside({ line }: Heading, lines: readonly string[]): boolean {
  const first = lines.slice(line, line + 3).find((text) => text.trim() !== '');
  return /^<!--\s*aside\s*-->\s*$/.test(first ?? '');
}

function readSectionLoops(
  headings: readonly Heading[],
  blocks: readonly PageBlock[],
  report: Report,
): readonly { readonly heading: Heading; readonly loop: Loop }[] {
  return blocks.flatMap((block) => {
    if (block.kind !== 'loop') return [];
    const heading = headings.find(({ line }) => line === block.headingLine);
    const loop = readLoop(block.value);
    if (heading !== undefined && loop !== undefined)
      return [{ heading, loop: { ...loop, scope: `#${heading.anchor}` } }];
    report(
      'parse/loop',
      block.span,
      loop === undefined
        ? `Unexpected comment, expected ${expectedLoop}`
        : 'Unexpected `each` comment, expected it directly below a heading',
      'the comment repeats the whole section; to repeat one step, write `each=` in its fence',
    );
    return [];
  });
}
