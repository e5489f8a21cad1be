// Groups a command, or the commands of a transcript, with all blocks of expected output.
import type { Code, RootContent } from 'mdast';
import type { Step } from '../../runner/index.ts';
import type { StepData } from '../browser/step-data.ts';
import { outputSlot } from '../output/step-output.ts';
import { inList } from '../text/list.ts';
import { container } from './container.ts';
import { expectationCaption } from './expectation-caption.ts';
import { type StepFence, toFenceMeta } from './fence-meta.ts';
import { stepHeader } from './step-header.ts';

type BlockExpectation = Extract<Step['expectations'][number], { source: string; stream: string }>;

export interface StepBlock {
  /** One step, or those of a transcript. */
  readonly steps: readonly [Step, ...Step[]];
  readonly node: Code;
  readonly expectations: readonly { readonly node: Code; readonly of: BlockExpectation }[];
  /** Values in the expected output that readers need later. */
  readonly captures: readonly string[];
  readonly data: StepData;
}

/** The anchor of a step is `step-<id>`. For a transcript, the header contains the anchors of the other steps. */
export function toGroup({ steps, node, expectations, captures, data }: StepBlock): RootContent {
  const [first] = steps;
  const stepId = first.id;
  const code = steps.map((step) => step.code).join('\n');
  const isTranscript = first.mergesStderr === true;
  const command: StepFence = isTranscript
    ? { kind: 'transcript', stepId, code }
    : { kind: 'command', stepId, code };
  const matchers = expectations.map(({ node: block, of }) => ({
    ...block,
    meta: toFenceMeta({ kind: 'expectation', stepId, caption: expectationCaption(of) }),
  }));
  const html = (value: string): RootContent => ({ type: 'html', value });
  const names = steps.map(({ id }) => id).join(', ');
  const properties = {
    className: ['step'],
    id: `step-${stepId}`,
    role: 'group',
    'aria-label': `${steps.length === 1 ? 'Step' : 'Steps'} ${names}`,
    dataStep: JSON.stringify(data),
  };
  return container('runbookStep', properties, [
    html(stepHeader(steps)),
    { ...node, meta: toFenceMeta(command) },
    ...(isTranscript ? [] : [html(outputSlot(stepId))]),
    ...(captures.length === 0 ? [] : [html(keepNote(captures))]),
    ...(matchers.length === 0
      ? []
      : [
          html(
            '<details class="matcher not-content"><summary data-pagefind-ignore>Exact condition</summary>',
          ),
          ...matchers,
          html('</details>'),
        ]),
  ]);
}

/** The runner sets these variables automatically; readers who copy the commands have to set them. */
function keepNote(captures: readonly string[]): string {
  const names = inList(captures.map((name) => `<code>${name}</code>`));
  return `<p class="keeps" data-pagefind-ignore>Set ${names} from this output. Later commands need ${captures.length === 1 ? 'it' : 'them'}.</p>`;
}
