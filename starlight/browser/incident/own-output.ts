// Shows the reader's output in the place of the example, with a mark on the lines that have decided.
import {
  findJudgedLines,
  findPaste,
  type LoggedVisit,
} from '../../../runner/incident/log/index.ts';
import { element, setChildren } from '../dom.ts';
import type { StepView } from './step-view.ts';
import { t } from './text.ts';

export function showOwnOutput(view: StepView, visit: LoggedVisit | undefined, row?: number): void {
  const output = visit && findPaste(view.replay.visits, visit)?.output;
  if (visit === undefined || !output) {
    setChildren(view.ownOutput);
    return;
  }
  const lines = output.split('\n');
  const judged = findJudgedLines(visit.step, lines, visit.before.variables, row);
  const marked = lines.flatMap((line, at) => [
    judged.has(at) ? element('mark', {}, line) : line,
    '\n',
  ]);
  const text = element(
    'pre',
    { tabIndex: 0, role: 'group', ariaLabel: t('result.own') },
    element('samp', {}, ...marked),
  );
  const onclick = (): void => {
    // The remarks quote the paste.
    view.remarks = [];
    view.session.deletePastes({ file: visit.file, step: visit.step.id });
    view.focusResult();
  };
  const remove = element(
    'button',
    { type: 'button', className: 'print:hidden', onclick },
    t('result.delete'),
  );
  const caption = element('p', { className: 'output-caption' }, t('result.own'), ' ', remove);
  setChildren(view.ownOutput, caption, text);
  // Long output scrolls in its box. One that was on the page already keeps the reader's position.
  const mark = text.querySelector('mark');
  if (text.isConnected && mark) text.scrollTop = mark.offsetTop - text.clientHeight / 2;
}
