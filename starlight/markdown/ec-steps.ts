// Renders a step's two code blocks in Expressive Code: the command with a copy button that copies exactly what runs,
// and the expected output without one.
import { definePlugin, type ExpressiveCodePlugin } from '@expressive-code/core';
import { type Element, h, select } from '@expressive-code/core/hast';
import { fromFenceMeta, type SqlButtons, type StepFence } from './fence-meta.ts';
import { keepWordsWhole } from './whole-words.ts';

type ExpectationFence = Extract<StepFence, { kind: 'expectation' }>;

/** Other code blocks are not changed. */
export function ecSteps(): ExpressiveCodePlugin {
  const fences = new WeakMap<object, StepFence>();
  return definePlugin({
    name: 'Runbook steps',
    hooks: {
      preprocessMetadata: ({ codeBlock }) => {
        const fence = fromFenceMeta((word) => codeBlock.metaOptions.getString(word));
        if (fence !== undefined) fences.set(codeBlock, fence);
      },
      postprocessRenderedLine: ({ codeBlock, renderData }) => {
        if (fences.get(codeBlock)?.kind === 'command') keepWordsWhole(renderData.lineAst);
      },
      postprocessRenderedBlock: ({ codeBlock, renderData }) => {
        const fence = fences.get(codeBlock);
        if (fence?.kind === 'command' || fence?.kind === 'transcript')
          showCommand(renderData.blockAst, fence.code);
        if (fence?.kind === 'command' && fence.sql) showSql(renderData.blockAst, fence.sql);
        if (fence?.kind === 'expectation') showExpectation(renderData.blockAst, fence);
        const number = (codeBlock.parentDocument?.positionInDocument?.groupIndex ?? 0) + 1;
        nameBlock(renderData.blockAst, fence, number);
      },
    },
  });
}

/** The renderer trims trailing white space, which matters in here-documents. It encodes line breaks as U+007F. */
function showCommand(figure: Element, code: string): void {
  addClass(figure, 'is-command');
  const button = select('.copy button', figure);
  if (button === undefined)
    throw new Error('Unexpected code block without a copy button, expected one on a command');
  button.properties['dataCode'] = code.replaceAll('\n', '\u007f');
}

/** A query has a button for each place where it can be pasted. The page's script gives them their texts. */
function showSql(figure: Element, { client, shell, psql }: SqlButtons): void {
  const [copy, button] = [select('.copy', figure), select('.copy button', figure)];
  if (copy === undefined || button === undefined) return;
  addClass(figure, 'is-sql');
  const { dataCode, dataCopied } = button.properties;
  const buttons = [
    h('button', { dataCode, dataCopied }, shell),
    h('button.for-psql', { dataCode: '', dataCopied, hidden: true }, psql),
  ];
  copy.children = [...copy.children.filter((child) => child !== button), ...buttons];
  const head = h('div.sql-head', { dataPagefindIgnore: '' }, [h('span', client), copy]);
  figure.children = [head, ...figure.children.filter((child) => child !== copy)];
}

function showExpectation(figure: Element, { caption }: ExpectationFence): void {
  addClass(figure, 'is-expectation');
  figure.children = figure.children.filter(
    (child) =>
      child.type !== 'element' || !(hasClass(child, 'copy') || child.tagName === 'figcaption'),
  );
  figure.children.unshift(h('figcaption', { 'data-pagefind-ignore': '' }, caption));
}

/** Scrollable blocks become landmark regions in the browser, and each region of a page needs a unique name. */
function nameBlock(figure: Element, fence: StepFence | undefined, number: number): void {
  const pre = select('pre', figure);
  if (pre === undefined) return;
  pre.properties['role'] = 'group';
  pre.properties['ariaLabel'] =
    fence === undefined ? `Code block ${number}` : `${nameOf(fence)} of step ${fence.stepId}`;
}

function nameOf(fence: StepFence): string {
  switch (fence.kind) {
    case 'command':
      return 'Commands';
    case 'transcript':
      return 'Commands and output';
    case 'expectation':
      return fence.caption;
  }
}

function classes(element: Element): readonly string[] {
  return [element.properties['className'] ?? []].flat().map(String);
}

function hasClass(element: Element, name: string): boolean {
  return classes(element).includes(name);
}

function addClass(element: Element, name: string): void {
  element.properties['className'] = [...classes(element), name];
}
