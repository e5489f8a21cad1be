// Enters, repeats and leaves loops and tabs.
import { elementsOf, type Loop } from '../model/decision.ts';
import type { Step } from '../model/runbook.ts';
import type { Draft } from './draft.ts';
import { bind, claim, endScope, isFree } from './scopes.ts';
import type { LoopFrame } from './state.ts';

export function isInside(
  step: Step | undefined,
  loops: readonly Pick<LoopFrame, 'scope'>[],
): boolean {
  return loops.every(({ scope }, depth) => step?.each?.[depth]?.scope === scope);
}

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
  if (items.length > 0) beginTurn(draft, loop);
  if (items.length > 0 || state.isStopped || value === only) return;
  const steps: string[] = [];
  for (; isInside(draft.program.findStep(frame), frame.loops); draft.goToNext())
    steps.push(draft.step.id);
  if (only === undefined) draft.omissions.push({ file, steps, reason: `\`${list}\` is empty` });
}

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

/** `keepsResult`: as after a search, the values of this turn stay. The element never replaces an outer value. */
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

/** Words, or a JSON array. Undefined for a list in another notation, whose brackets and quotes are no part of a name. */
export function splitList(text: string): readonly string[] | undefined {
  const array = parseArray(text);
  if (array)
    return array.some((item) => typeof item === 'object' || item === '')
      ? undefined
      : array.map(String);
  const words = elementsOf(text);
  // `[::1]:80` is an address.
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
