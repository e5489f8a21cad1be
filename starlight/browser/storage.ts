// What the browser keeps. One that refuses, such as in a private window, forgets it at the next reload.
import { toPagePath } from '../address.ts';

export function read(key: string): string | null {
  return attempt(() => localStorage.getItem(key)) ?? null;
}

/** Whether it was stored. */
export function write(key: string, text: string): boolean {
  attempt(() => localStorage.setItem(key, text));
  return read(key) === text;
}

/** The alert whose address has led here. components/Redirect.astro notes it for the next page only. */
export function takeFiredAlert(): string | undefined {
  const key = 'runbook:handover';
  attempt(() => {
    const { path, alert } = JSON.parse(sessionStorage.getItem(key) ?? '{}');
    sessionStorage.removeItem(key);
    if (toPagePath(path) === toPagePath(location.pathname))
      history.replaceState({ ...history.state, alert }, '');
  });
  return history.state?.alert;
}

export function attempt<Result>(action: () => Result): Result | undefined {
  try {
    return action();
  } catch {
    return undefined;
  }
}
