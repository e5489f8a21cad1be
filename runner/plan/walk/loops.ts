// Enters, repeats and leaves loops. A tab is a loop without items, whose steps run only if its variable has one value.
import type { Loop } from '../../model/decision.ts';
import { elementsOf } from '../../model/list-value.ts';
import type { Step } from '../../model/runbook.ts';
import { decodeArray } from '../../model/shell-array.ts';
import type { Draft } from './draft.ts';
import { bind, claim, endScope, isFree } from './scopes.ts';
import type { LoopFrame } from './state.ts';

/** Returns whether the step belongs to all of these nested loops. */
export function isInside(
  step: Step | undefined,
  loops: readonly Pick<LoopFrame, 'scope'>[],
): boolean {
  return loops.every(({ scope }, depth) => step?.each?.[depth]?.scope === scope);
}

/** Returns whether all tabs around the step are those that the variables choose. */
export function isInChosenTab(draft: Draft, { each = [] }: Step): boolean {
  return each.every(({ list, only }) => only === undefined || draft.read(list) === only);
}

/** Begins the first turn of a loop. The steps of an empty loop, and those of a tab that is not chosen, are skipped. */
export function enterLoop(draft: Draft, { scope, element, list, only }: Loop): void {
  const { state, frame, step, file } = draft;
  const value = state.isStopped ? '' : draft.read(list);
  const items = only === undefined ? splitList(value ?? '') : [];
  if (value === null || items === undefined) {
    const problem =
      value === null ? 'has no value' : 'is neither plain words nor an array of values';
    draft.stop('fail', `\`${list}\` ${problem}, so \`${step.id}\` cannot be repeated for it`);
    return;
  }
  const loop = { scope, element, list, first: step.id, items, index: 0, shadowed: {}, since: 0 };
  frame.loops.push(loop);
  if (items.length > 0) {
    beginTurn(draft, loop);
    return;
  }
  if (state.isStopped || value === only) return;
  const steps = skipLoopBody(draft);
  if (only === undefined) draft.omissions.push({ file, steps, reason: `\`${list}\` is empty` });
}

/** Moves past the steps of the innermost loop, and returns their ids. */
function skipLoopBody(draft: Draft): readonly string[] {
  const { frame, program } = draft;
  const skipped: string[] = [];
  while (isInside(program.findStep(frame), frame.loops)) {
    skipped.push(draft.step.id);
    draft.goToNext();
  }
  return skipped;
}

/** Begins the next turn of a loop, or leaves the loop after its last item. */
export function endTurn(draft: Draft, loop: LoopFrame): void {
  if (draft.state.isStopped) {
    // Teardown cleans up after the element that failed.
    breakLoop(draft, loop, 'the run stopped', true);
    return;
  }
  endScope(draft, loop);
  loop.index += 1;
  if (loop.index < loop.items.length) beginTurn(draft, loop);
  else draft.frame.loops.pop();
}

/**
 * Leaves a loop before its end. With `keepsResult`, the values of this turn stay, as a search needs it. Even then, the
 * element never replaces an outer value.
 */
export function breakLoop(
  draft: Draft,
  loop: LoopFrame,
  reason: string,
  keepsResult: boolean,
): void {
  const { frame, program, file } = draft;
  const elements = loop.items.slice(loop.index + 1);
  if (elements.length > 0) {
    const body = program.getBody(frame).steps.filter((step) => isInside(step, frame.loops));
    draft.omissions.push({ file, steps: body.map(({ id }) => id), elements, reason });
  }
  const names = keepsResult ? Object.keys(loop.shadowed) : [];
  endScope(
    draft,
    loop,
    names.filter((name) => name !== loop.element || isFree(draft, loop, name)),
  );
  frame.loops.pop();
}

function beginTurn(draft: Draft, loop: LoopFrame): void {
  loop.since = draft.state.clock;
  bind(draft, loop.element, loop.items[loop.index] ?? '');
  claim(draft, [loop.element]);
  draft.goTo(loop.first);
}

/**
 * Splits words or a JSON array into items. Returns undefined for a list in another notation, such as `['a', 'b']`, because
 * its brackets and quotes would end up in the names.
 */
export function splitList(text: string): readonly string[] | undefined {
  const array = decodeArray(text)?.items ?? parseArray(text);
  if (array !== undefined) {
    const isFlat = array.every((item) => typeof item !== 'object' && item !== '');
    return isFlat ? array.map(String) : undefined;
  }
  const words = elementsOf(text);
  // A word that begins with a quote or a bracket is part of such a notation, unless it is an address like `[::1]:80`.
  return words.some((word) => /^["'({]|^\[(?![\da-f]*:)/i.test(word)) ? undefined : words;
}

function parseArray(text: string): readonly unknown[] | undefined {
  try {
    // Numbers are quoted first, so that long ids keep their digits.
    const value: unknown = JSON.parse(
      text.replaceAll(/"(?:[^"\\]|\\.)*"|(-?\d[\d.e+-]*)/gi, (token, number) =>
        number ? `"${token}"` : token,
      ),
    );
    return Array.isArray(value) ? value : undefined;
  } catch {
    return undefined;
  }
}
