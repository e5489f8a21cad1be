// Refuses Drill sections, drill-only text and branches. Their steps break a system on purpose, so none may pass as an ordinary one.
import type { Root } from 'mdast';
import { visit } from 'unist-util-visit';
import type { SourceSpan } from '../model/source.ts';
import type { PageBlock } from './blocks.ts';
import type { Report } from './diagnostics.ts';
import { fenceLine } from './fence.ts';
import { spanInLine } from './source-text.ts';
import { kindOf } from './step-block.ts';

interface RemovedForm {
  readonly name: string;
  readonly span: SourceSpan;
  readonly hint: string;
}

/** Returns whether the page has one of them. `runs` is false for a reference page, which has no steps. */
export function reportRemovedForms(
  root: Root,
  blocks: readonly PageBlock[],
  runs: boolean,
  report: Report,
): boolean {
  const forms = [...findDrillMarks(root), ...(runs ? blocks.flatMap(readRemovedForm) : [])];
  for (const { name, span, hint } of forms)
    report(
      'parse/removed-form',
      span,
      `Unexpected ${name}, expected its steps in a scenario`,
      hint,
    );
  return forms.length > 0;
}

function findDrillMarks(root: Root): readonly RemovedForm[] {
  const marks: RemovedForm[] = [];
  visit(root, 'html', ({ value, position }) => {
    const mark = /<!--\s*\/?drill\s*-->/i.exec(value)?.[0];
    if (mark === undefined || position === undefined) return;
    marks.push({
      name: 'drill-only mark',
      span: spanInLine(position.start.line, position.start.column, mark.length),
      hint: 'move what the marks enclose to a scenario, then delete both marks',
    });
  });
  return marks;
}

function readRemovedForm(block: PageBlock): readonly RemovedForm[] {
  if (block.kind === 'heading' && block.depth === 2 && block.title === 'Drill') {
    const hint = 'move its steps to the Cause of a scenario, then delete the section';
    return [{ name: 'Drill section', span: block.span, hint }];
  }
  if (block.kind !== 'fence' || kindOf(block.fence) === undefined) return [];
  const unquoted = block.fence.info.replaceAll(/"[^"]*"|'[^']*'/g, '');
  if (!/(?:^|\s)branch=/.test(unquoted)) return [];
  const hint =
    'move what causes the failure to a scenario, and what mends it to a section that a decision leads to';
  return [{ name: '`branch=`', span: fenceLine(block.fence), hint }];
}
