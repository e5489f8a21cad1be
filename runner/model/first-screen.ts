// The first screen of an incident: what a scenario expects of it, and what a run has found.
import type { Inferred } from './schemas/inferred.ts';
import type { screenVerdictSchema } from './schemas/judgments.ts';

/** The `firstScreen:` key of a scenario. `all-clear` means that nothing is wrong when the page begins. */
export type ExpectedScreen = 'all-clear' | ExpectedCause;

export interface ExpectedCause {
  /** The host and the object of the cause. The screen must have all of them. */
  readonly shows: readonly string[];
  /** The right fixes. Each entry has words that must all be in the paragraph that offers the fix. */
  readonly fixes: readonly string[];
}

/** The `firstScreen:` key of a fixture: regular expressions for the two conclusions that can mislead a reader. */
export interface ScreenPatterns {
  /** Matches a line that says that nothing is wrong. Absent: no output counts as an all-clear. */
  readonly allClear?: string;
  /** Matches a line that sends the reader to a fix. Absent: no output counts as a link to a fix. */
  readonly fix?: string;
}

/** How well the first command of a page has served its reader. */
export type ScreenVerdict = Inferred<typeof screenVerdictSchema>;

export interface ScreenCounts {
  /** The incidents that had a cause. */
  readonly causes: number;
  readonly causesShown: number;
  readonly wrongFixes: number;
  readonly falseAllClears: number;
}

export function countScreens(verdicts: readonly ScreenVerdict[]): ScreenCounts {
  return {
    causes: verdicts.filter(({ showsCause }) => showsCause !== undefined).length,
    causesShown: verdicts.filter(({ showsCause }) => showsCause === true).length,
    wrongFixes: verdicts.filter(({ linksWrongFix }) => linksWrongFix).length,
    falseAllClears: verdicts.filter(({ isFalseAllClear }) => isFalseAllClear).length,
  };
}

/** Returns the texts that may refer to variables of the scenario. */
export function listExpectedTexts(expected: ExpectedScreen | undefined): readonly string[] {
  if (expected === undefined || expected === 'all-clear') return [];
  return [...expected.shows, ...expected.fixes];
}
