// Renders the steps of a runbook. The runner's parser determines steps and expectations; this plugin only finds their
// fences by line number.
import { isUtf8 } from 'node:buffer';
import { readFileSync } from 'node:fs';
import { relative } from 'node:path';
import type { Code, Nodes, Parent, Root } from 'mdast';
import { SKIP, visit } from 'unist-util-visit';
import type { VFile } from 'vfile';
import {
  allSteps,
  type Clients,
  isQuestion,
  parseRunbook,
  type Runbook,
  readParsed,
  type Step,
  withClients,
} from '../../runner/index.ts';
import { stepLabels } from '../labels/steps.ts';
import { useLabels } from '../labels/translate.ts';
import { markDecision } from './decision-table.ts';
import { readFileWording } from './file-wording.ts';
import { markFolds } from './folds.ts';
import { wrapLoops } from './loop-block.ts';
import { markRemedyEnds } from './remedy-end.ts';
import { type StepBlock, toGroup } from './step-group.ts';
import { foldUndo } from './undo.ts';
import { rowValuesToKeep, valuesToKeep } from './values-to-keep.ts';

interface StepOptions {
  readonly escalation?: string | undefined;
  readonly clients?: Clients | undefined;
  readonly reportProblem?: string | undefined;
}

/** Wraps each command and its expectations in a group with the anchor `step-<id>`. */
export function remarkSteps({ escalation, clients, reportProblem }: StepOptions = {}) {
  return (tree: Root, file: VFile): void => {
    const page = readPage(file, clients);
    if (page === undefined) return;
    const findLine = ({ position }: Nodes): number =>
      (position?.start.line ?? 0) + page.linesBefore;
    const left = new Map(allSteps(page.runbook).map((step) => [step.span.line, step]));
    const all = [...left.values()];
    const deciding = new Map(all.map((step) => [step.decision?.span.line, step]));
    const undone = new Map(all.map((step) => [step.undo?.span.line, step]));
    const wording = readFileWording(file);
    const t = useLabels(stepLabels, wording);
    markFolds(tree, page.runbook, findLine, t);
    markRemedyEnds(tree, page.runbook, findLine, t);
    wrapLoops(tree, page.runbook, findLine, t);
    visit(tree, 'table', (table) => {
      const step = deciding.get(findLine(table));
      if (step?.decision) markDecision(table, step, { page: page.runbook, t, wording, escalation });
    });
    visit(tree, 'code', (node, index, parent) => {
      if (parent === undefined || index === undefined) return;
      const change = undone.get(findLine(node));
      if (change?.undo) {
        const own = takeExpectations(parent, index, change.undo, page.linesBefore);
        const group = toGroup(
          { steps: [change.undo], node, ...own, captures: [], page: page.runbook, reportProblem },
          t,
        );
        parent.children.splice(index, 1, foldUndo(change, group, t));
        return [SKIP, index + 1];
      }
      const [first, ...others] = takeSteps(node, left, page.linesBefore);
      if (first === undefined) return;
      const steps = [first, ...others] as const;
      // The remaining steps in the map come later on the page.
      const below = [...left.values()].flatMap((each) => [each, each.undo ?? []].flat());
      const listLater = ({ undo }: Step) => (undo === undefined ? below : [undo, ...below]);
      // A question has no output, and the page itself takes its values.
      const commands = steps.filter((step) => !isQuestion(step));
      const captures = commands.flatMap((step) => valuesToKeep(step, listLater(step)));
      const rowCaptures = commands.flatMap((step) => rowValuesToKeep(step, listLater(step)));
      const own = takeExpectations(parent, index, first, page.linesBefore);
      const warning = first.warning === undefined ? undefined : parent.children[index - 1];
      const start = warning === undefined ? index : index - 1;
      const group = toGroup(
        { steps, node, ...own, captures, rowCaptures, warning, page: page.runbook, reportProblem },
        t,
      );
      parent.children.splice(start, index - start + 1, group);
      return [SKIP, start + 1];
    });
    const lost = [...left].map(([line, { id }]) => `\`${id}\` of line ${line}`);
    if (lost.length > 0)
      throw new Error(`Unexpected fences, expected those of ${lost.join(' and ')}`);
  };
}

interface Page {
  readonly runbook: Runbook;
  /** Astro passes the content without front matter. This is the number of lines before it. */
  readonly linesBefore: number;
}

/** `undefined` for pages without steps. Throws an error with the reasons if the runner cannot parse the page. */
function readPage(file: VFile, clients: Clients | undefined): Page | undefined {
  if (file.path.endsWith('.mdx')) return undefined;
  const bytes = readFileSync(file.path);
  const path = relative(process.cwd(), file.path);
  // The check of the alerts' links has parsed the same text. Only the bytes show where a file is damaged.
  const { runbook, diagnostics } = isUtf8(bytes)
    ? readParsed(path, bytes.toString())
    : parseRunbook({ path, text: bytes });
  const errors = diagnostics.filter((diagnostic) => diagnostic.severity === 'error');
  if (errors.length > 0) {
    const lines = errors.map(
      ({ span, message }) => `${path}:${span.line}:${span.column} ${message}`,
    );
    throw new Error(lines.join('\n'));
  }
  if (runbook.runbook === undefined) return undefined;
  return {
    runbook: withClients({ ...runbook, file: path }, clients),
    linesBefore: linesAbove(bytes.toString(), String(file)),
  };
}

/** The content is the trimmed end of the file, so it is searched from the end. */
function linesAbove(text: string, body: string): number {
  const start = text.trimEnd().length - body.length;
  if (!text.startsWith(body, start))
    throw new Error('Unexpected page body, expected the end of its file');
  return text.slice(0, start).split('\n').length - 1;
}

/** The step that starts at this fence, or the commands of a transcript, which start inside it. */
function takeSteps(node: Code, left: Map<number, Step>, linesBefore: number): readonly Step[] {
  const { start, end } = node.position ?? { start: { line: 0 }, end: { line: 0 } };
  const steps: Step[] = [];
  for (let line = start.line; line <= end.line; line++) {
    const step = left.get(line + linesBefore);
    if (step === undefined) continue;
    steps.push(step);
    left.delete(line + linesBefore);
  }
  return steps;
}

/** Removes the fences that the runner has parsed as a step's expectations, with the paragraphs above them, and returns both. */
function takeExpectations(
  parent: Parent,
  index: number,
  step: Step,
  linesBefore: number,
): Pick<StepBlock, 'expectations' | 'paragraphs'> {
  const below = parent.children.slice(index + 1);
  const expectations: StepBlock['expectations'][number][] = [];
  let taken = 0;
  for (const [offset, node] of below.entries()) {
    if (node.type === 'paragraph') continue;
    if (node.type !== 'code') break;
    const line = (node.position?.start.line ?? 0) + linesBefore;
    const of = step.expectations.find(({ span }) => span.line === line);
    if (of === undefined || !('stream' in of)) break;
    expectations.push({ node, of });
    taken = offset + 1;
  }
  const removed = parent.children.splice(index + 1, taken);
  return { expectations, paragraphs: removed.filter(({ type }) => type === 'paragraph') };
}
