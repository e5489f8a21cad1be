// What the browser keeps. One that refuses, such as in a private window, forgets it at the next reload.
import type { Values } from './values.ts';

export function read(key: string): string | null {
  return attempt(() => localStorage.getItem(key)) ?? null;
}

export function write(key: string, text: string): void {
  attempt(() => localStorage.setItem(key, text));
}

/** What one page tells the next. In its address, it would reach the server's log. */
export interface Handover {
  readonly path: string;
  readonly alert?: string;
  readonly values?: Values;
  /** Those of the row that was followed. */
  readonly captures?: readonly string[];
}

/** components/Redirect.astro writes it too. */
const handoverKey = 'runbook:handover';

export function handOver(handover: Handover): void {
  attempt(() => sessionStorage.setItem(handoverKey, JSON.stringify(handover)));
}

/** It stays with this entry of the history: it survives a reload, and a later visit does not get it. */
export function takeHandover(): Partial<Handover> {
  attempt(() => {
    const handover = JSON.parse(sessionStorage.getItem(handoverKey) ?? '{}') as Partial<Handover>;
    sessionStorage.removeItem(handoverKey);
    if (handover.path === location.pathname)
      history.replaceState({ ...history.state, handover }, '');
  });
  return history.state?.handover ?? {};
}

function attempt<Result>(action: () => Result): Result | undefined {
  try {
    return action();
  } catch {
    return undefined;
  }
}
