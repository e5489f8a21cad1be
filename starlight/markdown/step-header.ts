// The line above a step's commands, with its effect and its repetition, and the details that are folded below them.
import { isQuestion, type Step } from '../../runner/index.ts';
import { inEnglish, type StepText } from '../labels/steps.ts';
import { durationFromMs, durationInWords } from '../text/duration.ts';
import { escapeHtml } from '../text/html.ts';
import { badgeSlot, verdictSlot } from '../text/verdict-badge.ts';

type Steps = readonly [Step, ...Step[]];

/** Returns HTML. The steps of a transcript share their attributes. An ordinary step that has passed its test has an empty header. */
export function stepHeader(steps: Steps, t = inEnglish): string {
  const own = facts(steps[0], t).map(fact).join('');
  return `<div class="step-head not-content">${own}${badgeSlot(steps.map(({ id }) => id))}</div>`;
}

/** Returns HTML with the name and the test result of each step. The anchor of the first one is its whole group. */
export function stepDetails(steps: Steps, t = inEnglish): string {
  const names = steps.map((step, at) => {
    const id = escapeHtml(step.id);
    const link = `<a class="step-link" href="#step-${id}">${id}</a>`;
    const anchor = at === 0 ? '' : ` id="step-${id}"`;
    return `<p${anchor}>${escapeHtml(t('step.id'))} ${link} ${verdictSlot(step.id)}</p>`;
  });
  const { noUndo } = steps[0];
  const reason = noUndo?.kind === 'unneeded' ? t('step.unneeded', noUndo) : undefined;
  return names.join('') + (reason === undefined ? '' : `<p>${escapeHtml(reason)}</p>`);
}

interface Fact {
  readonly name:
    | 'hand'
    | 'risk'
    | 'second-person'
    | 'undo'
    | 'background'
    | 'repeat'
    | 'stays'
    | 'duration'
    | 'exit'
    | 'skip';
  readonly value?: string;
  readonly text: string;
}

function facts(step: Step, t: StepText): readonly Fact[] {
  const list: Fact[] = [];
  const { risk, background, eventually, stays, skipReason } = step;
  if (step.isByHand)
    list.push({ name: 'hand', text: t(isQuestion(step) ? 'step.question' : 'step.byHand') });
  if (risk !== 'read-only' && risk !== 'unclassed')
    list.push({ name: 'risk', value: risk, text: t(`step.${risk}`) });
  if (step.needsSecondPerson) list.push({ name: 'second-person', text: t('step.secondPerson') });
  if (step.noUndo?.kind === 'impossible')
    list.push({ name: 'undo', text: t('step.impossible', step.noUndo) });
  if (background !== undefined) {
    const time = durationFromMs(background.readyWithinMs);
    list.push({ name: 'background', text: t('step.background', { time }) });
  }
  if (eventually !== undefined)
    list.push({
      name: 'repeat',
      text: t('step.repeat', { time: durationFromMs(eventually.withinMs) }),
    });
  if (stays !== undefined)
    list.push({ name: 'stays', text: t('step.stays', { time: durationFromMs(stays.forMs) }) });
  for (const expectation of step.expectations) {
    if (expectation.kind === 'duration')
      list.push({
        name: 'duration',
        text: t('step.takes', { time: durationInWords(expectation.source) }),
      });
    // A step that may also exit with 0 is not meant to fail.
    if (expectation.kind === 'exit-code' && !mayExitWithZero(expectation.code)) {
      const text =
        expectation.code === 'failure'
          ? t('step.fails')
          : t('step.exits', { code: [expectation.code].flat().join(', ') });
      list.push({ name: 'exit', text });
    }
  }
  if (skipReason !== undefined)
    list.push({ name: 'skip', text: t('step.skipped', { reason: skipReason }) });
  return list;
}

function fact({ name, value, text }: Fact): string {
  const kind = value === undefined ? '' : ` data-value="${value}"`;
  return `<span class="step-fact" data-fact="${name}"${kind}>${escapeHtml(text)}</span>`;
}

function mayExitWithZero(code: number | readonly number[] | string): boolean {
  return code === 'any' || [code].flat().includes(0);
}
