// The entry point for code that runs in a browser: nothing behind it needs Node.
export type { PastedStep, PastedVerdict } from './judge/judge-pasted.ts';
export { listNames } from './model/aliases.ts';
export type { Parameter } from './model/parameter.ts';
export { wantedInstead } from './model/parameter-value.ts';

/** The matchers are larger than the rest of a page's scripts, so they are loaded on first use. */
export const loadJudge = () => import('./judge/judge-pasted.ts');
