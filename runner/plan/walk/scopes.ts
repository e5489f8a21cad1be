// Each turn of a loop and each linked page is a scope: the values that it replaces come back when it ends.
import type { Draft } from './draft.ts';
import { listScopes, type Scope } from './state.ts';

/**
 * Saves the values of variables that are about to be set, so that their scopes can bring them back. An assignment of the
 * shell outlives a turn, so that a loop can count or collect.
 */
export function shadow(
  draft: Draft,
  names: readonly string[],
  kind: 'binding' | 'assignment',
): void {
  for (const scope of listScopes(draft.state.stack)) {
    const isCall = 'isLinked' in scope;
    const restoresValues = isCall ? scope.isLinked : kind === 'binding';
    if (!restoresValues) continue;
    const fresh = names.filter((name) => !Object.hasOwn(scope.shadowed, name));
    const before = fresh.map((name) => [name, draft.read(name)]);
    if (fresh.length > 0) scope.shadowed = { ...scope.shadowed, ...Object.fromEntries(before) };
  }
}

/** Gives a variable a value until the current scope ends. */
export function bind(draft: Draft, name: string, value: string): void {
  shadow(draft, [name], 'binding');
  draft.bindings[name] = value;
}

/** Brings back the values from before the scope. The variables in `kept` are its results, and keep theirs. */
export function endScope(draft: Draft, scope: Scope, kept: readonly string[] = []): void {
  const fresh = kept.filter((name) => scope.shadowed[name] === null);
  if (fresh.length > 0) draft.state.results = [...new Set([...draft.state.results, ...fresh])];
  draft.restore(
    Object.fromEntries(Object.entries(scope.shadowed).filter(([name]) => !kept.includes(name))),
  );
  scope.shadowed = {};
}

/** Returns whether the variable belongs to nobody outside the scope. */
export function isFree({ state }: Draft, scope: Scope, name: string): boolean {
  return scope.shadowed[name] === null || state.results.includes(name);
}

/** The current step or loop has set these variables, so they are no longer the result of something that has ended. */
export function claim({ state }: Draft, names: readonly string[]): void {
  const page = state.stack.findLast(({ isLinked }) => isLinked);
  const claimed = names.filter((name) => state.results.includes(name));
  if (claimed.length === 0) return;
  state.results = state.results.filter((name) => !claimed.includes(name));
  const scopes = listScopes(state.stack).filter(
    (scope) => scope === page || !('isLinked' in scope),
  );
  for (const scope of scopes)
    for (const name of claimed)
      if (Object.hasOwn(scope.shadowed, name)) scope.shadowed = { ...scope.shadowed, [name]: null };
}
