// Groups a command, or the commands of a transcript, with all blocks of expected output.
import type { Code, RootContent } from 'mdast';
import {
  describeDialect,
  isQuestion,
  listNeeds,
  type Runbook,
  type Step,
} from '../../runner/index.ts';
import type { StepText } from '../labels/steps.ts';
import { fieldsSlot } from '../output/fields.ts';
import { changesSlot, outputSlot } from '../output/step-output.ts';
import { escapeHtml } from '../text/html.ts';
import { inList } from '../text/list.ts';
import { container } from './container.ts';
import { expectationCaption } from './expectation-caption.ts';
import { type SqlButtons, type StepFence, toFenceMeta } from './fence-meta.ts';
import { fillMarkup } from './markup.ts';
import { problemLink } from './problem-link.ts';
import { stepDetails, stepHeader } from './step-header.ts';

type BlockExpectation = Extract<Step['expectations'][number], { source: string; stream: string }>;

export interface StepBlock {
  /** One step, or those of a transcript. */
  readonly steps: readonly [Step, ...Step[]];
  readonly node: Code;
  readonly expectations: readonly { readonly node: Code; readonly of: BlockExpectation }[];
  /** The text between the command and its expectations, such as *You should see:*. */
  readonly paragraphs: readonly RootContent[];
  /** Values in the expected output that readers need later. */
  readonly captures: readonly string[];
  /** Those in the rows of its table. Absent: none. */
  readonly rowCaptures?: readonly string[];
  /** The callout directly above the step. */
  readonly warning?: RootContent | undefined;
  readonly page: Runbook;
  /** The address at which readers report a problem, with `{page}` and `{step}`. */
  readonly reportProblem?: string | undefined;
}

/** The anchor of a step is `step-<id>`. For a transcript, the details contain the anchors of the other steps. */
export function toGroup(
  {
    steps,
    node,
    expectations,
    paragraphs,
    captures,
    rowCaptures = [],
    warning,
    page,
    reportProblem,
  }: StepBlock,
  t: StepText,
): RootContent {
  const [first] = steps;
  const stepId = first.id;
  const code = steps.map((step) => step.code).join('\n');
  const isTranscript = first.mergesStderr === true;
  const command: StepFence = isTranscript
    ? { kind: 'transcript', stepId, code }
    : { kind: 'command', stepId, code, sql: describeSql(first, t) };
  const matchers = (isQuestion(first) ? [] : expectations).map(({ node: block, of }) => ({
    ...block,
    meta: toFenceMeta({ kind: 'expectation', stepId, caption: expectationCaption(of, t) }),
  }));
  const html = (value: string): RootContent => ({ type: 'html', value });
  const ids = steps.map(({ id }) => id);
  const { client, opening, closing } = describeDialect({ ...first, code });
  const problem = problemLink(reportProblem, { page: page.file, step: stepId }, t);
  const properties = {
    className: ['step'],
    id: `step-${stepId}`,
    role: 'group',
    'aria-label': t('step.name', { count: ids.length, ids: ids.join(', ') }),
    dataSteps: ids.join(' '),
    dataNeeds: JSON.stringify(listNeeds(steps, page)),
    dataClient: client,
    dataOpening: opening,
    dataClosing: closing,
    dataInstruction: first.language === 'text',
    dataQuestion: isQuestion(first),
  };
  return container('runbookStep', properties, [
    html(stepHeader(steps, t)),
    ...(warning === undefined ? [] : [warning]),
    html(fieldsSlot(ids)),
    // The highlighter knows `bash`, but not `Bash`.
    { ...node, lang: node.lang?.toLowerCase(), meta: toFenceMeta(command) },
    ...paragraphs,
    ...(isTranscript || isQuestion(first) ? [] : [html(outputSlot(stepId))]),
    ...(captures.length === 0 ? [] : [html(keepNote('step.keep', captures, t))]),
    ...(rowCaptures.length === 0 ? [] : [html(keepNote('step.keepRow', rowCaptures, t))]),
    html(
      `<details class="step-details not-content"><summary data-pagefind-ignore>${escapeHtml(t('step.details'))}</summary>` +
        `<div data-pagefind-ignore>${stepDetails(steps, t)}${first.sql ? shellForm(t) : ''}${changesSlot(stepId)}${problem}</div>`,
    ),
    ...matchers,
    html('</details>'),
  ]);
}

function describeSql(step: Step, t: StepText): SqlButtons | undefined {
  if (step.sql === undefined) return undefined;
  return {
    client: step.command ?? 'psql',
    shell: t('step.copyForShell'),
    psql: t('step.copyForPsql'),
  };
}

/** The page's script fills in the text. */
function shellForm(t: StepText): string {
  return `<p>${escapeHtml(t('step.shellForm'))}</p><pre class="shell-form"></pre>`;
}

/** The runner sets these variables automatically; readers who copy the commands have to set them. */
function keepNote(
  label: 'step.keep' | 'step.keepRow',
  captures: readonly string[],
  t: StepText,
): string {
  const names = inList(captures.map((name) => `<code>${name}</code>`));
  return `<p class="keeps" data-pagefind-ignore>${fillMarkup(t(label, { count: captures.length }), { names })}</p>`;
}
