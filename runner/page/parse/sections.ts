// Splits a page into sections at its level-2 headings.
import type { Runbook, SectionRole, Step } from '../../model/runbook.ts';
import type { Heading, PageBlock } from './blocks.ts';
import type { Report } from './diagnostics.ts';
import type { JqProblem } from './jq-problem.ts';
import { spanInLine } from './source-text.ts';
import { StepReader } from './steps.ts';
import { isLeftOut } from './unmarked-blocks.ts';

interface OpenSection {
  readonly title: string;
  readonly role: SectionRole;
  readonly line: number;
  readonly steps: Step[];
  hasTable: boolean;
}

/** `runs` false: a reference page, whose shell blocks are not steps. */
export function readSections(
  blocks: readonly PageBlock[],
  options: {
    readonly runs: boolean;
    /** Only blocks with the word `run` are steps. */
    readonly isMarked: boolean;
    /** Whether it is a runbook, and not a fixture or a scenario. */
    readonly isRunbook: boolean;
    readonly pageTitle: string;
    /** Names of the page's parameters. */
    readonly parameters: ReadonlySet<string>;
    readonly jqProblem?: JqProblem | undefined;
  },
  report: Report,
): Pick<Runbook, 'sections' | 'unmarkedBlocks'> {
  const steps = new StepReader(report, options);
  const top = openSection('', 1, 'body');
  const sections: OpenSection[] = [];
  let current = top;
  let unmarkedBlocks = 0;
  let title = options.pageTitle;
  const titles = stepTitles(blocks);
  for (const block of blocks) {
    if (block.kind === 'heading') {
      title = titles.get(block) ?? block.title;
      steps.endSection();
      if (block.depth !== 2) continue;
      const role = options.runs ? readRole(block, report) : 'body';
      current = openSection(block.title, block.span.line, role);
      sections.push(current);
    } else if (block.kind === 'table') {
      current.hasTable = true;
      if (options.runs) steps.readTable(block);
    } else if (block.kind === 'loop' || block.kind === 'tab') continue;
    else if (options.runs) {
      if (options.isMarked && isLeftOut(block.fence, current.role, report)) unmarkedBlocks++;
      const { above, isBelowText } = block;
      const place = { above, isBelowText, title, role: current.role };
      for (const step of steps.read(block.fence, place)) current.steps.push(step);
    } else if (/(?:^|\s)expect(?:\s|$)/.test(block.fence.info)) {
      const { fence } = block;
      report(
        'parse/expectation-does-not-run',
        spanInLine(fence.line, fence.infoColumn + fence.info.indexOf('expect'), 'expect'.length),
        'Unexpected expectation on a page without a `runbook:` key, where nothing runs',
        'add the key, or show the block as an example inside a fence of four backticks',
      );
    }
  }
  steps.finish(options.parameters);
  const all = top.steps.length > 0 ? [top, ...sections] : sections;
  return {
    sections: all.map(({ hasTable, ...section }) => ({
      ...section,
      ...(hasTable && { hasTable }),
    })),
    ...(unmarkedBlocks > 0 && { unmarkedBlocks }),
  };
}

/** For the headings of tabs, which name a platform and not what the steps do: the title of the heading above them. */
function stepTitles(blocks: readonly PageBlock[]): ReadonlyMap<Heading, string | undefined> {
  const tabLines = new Set(blocks.map((block) => block.kind === 'tab' && block.headingLine));
  const headings = blocks.filter((block) => block.kind === 'heading');
  const parentOf = ({ depth, span }: Heading) =>
    headings.findLast((other) => other.span.line < span.line && other.depth < depth);
  return new Map(
    headings
      .filter(({ span }) => tabLines.has(span.line))
      .map((tab) => [tab, parentOf(tab)?.title]),
  );
}

function openSection(title: string, line: number, role: SectionRole): OpenSection {
  return { title, role, line, steps: [], hasTable: false };
}

function readRole(heading: Heading, report: Report): SectionRole {
  if (heading.title === 'Setup') return 'setup';
  if (heading.title === 'Teardown') return 'teardown';
  const letters = heading.title.toLowerCase().replaceAll(/[^a-z]/g, '');
  if (letters === 'setup' || letters === 'teardown') {
    const meant = letters === 'setup' ? 'Setup' : 'Teardown';
    report(
      'parse/section-name',
      heading.span,
      `Unexpected section \`${heading.title}\`, expected \`${meant}\``,
      `rename it: only \`${meant}\` runs at its own time`,
    );
  }
  return 'body';
}
