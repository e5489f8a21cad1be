// Refuses the forms that pages no longer have. The steps of a Drill section, of drill-only text and of a branch break a
// system on purpose, so none may pass as an ordinary one.
import type { Root } from 'mdast';
import { visit } from 'unist-util-visit';
import type { SourceSpan } from '../../model/source.ts';
import type { PageBlock } from './blocks.ts';
import type { Report } from './diagnostics.ts';
import { fenceLine } from './fence.ts';
import { spanInLine } from './source-text.ts';
import { kindOf } from './step-block.ts';

interface RemovedForm {
  readonly message: string;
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
  const forms = [...findRemovedComments(root), ...(runs ? blocks.flatMap(readRemovedForm) : [])];
  for (const { message, span, hint } of forms) report('parse/removed-form', span, message, hint);
  return forms.length > 0;
}

const removedComments = [
  {
    pattern: /<!--\s*\/?drill\s*-->/i,
    message: 'Unexpected drill-only mark, expected its steps in a scenario',
    hint: 'move what the marks enclose to a scenario, then delete both marks',
  },
  {
    pattern: /<!--\s*replaces steps:/,
    message: 'Unexpected `replaces steps` comment, expected none',
    hint: 'delete it; to keep a link to a removed step, write `<a id="step-NAME"></a>`',
  },
];

function findRemovedComments(root: Root): readonly RemovedForm[] {
  const found: RemovedForm[] = [];
  visit(root, 'html', ({ value, position }) => {
    const { line = 1, column = 1 } = position?.start ?? {};
    for (const { pattern, message, hint } of removedComments) {
      const comment = pattern.exec(value)?.[0];
      if (comment) found.push({ message, span: spanInLine(line, column, comment.length), hint });
    }
  });
  return found;
}

function readRemovedForm(block: PageBlock): readonly RemovedForm[] {
  if (block.kind === 'heading' && block.depth === 2 && block.title === 'Drill') {
    const hint = 'move its steps to the Cause of a scenario, then delete the section';
    const message = 'Unexpected Drill section, expected its steps in a scenario';
    return [{ message, span: block.span, hint }];
  }
  if (block.kind !== 'fence' || kindOf(block.fence) === undefined) return [];
  const unquoted = block.fence.info.replaceAll(/"[^"]*"|'[^']*'/g, '');
  if (!/(?:^|\s)branch=/.test(unquoted)) return [];
  const hint =
    'move what causes the failure to a scenario, and what mends it to a section that a decision leads to';
  const message = 'Unexpected `branch=`, expected its steps in a scenario';
  return [{ message, span: fenceLine(block.fence), hint }];
}
