// What the steps of a page did in one test run: enough to judge a later edit of the page without running it again.
import type { Inferred } from './schemas/inferred.ts';
import type {
  provedUndoSchema,
  traceSchema,
  visitOutputSchema,
  visitRowSchema,
  visitSchema,
} from './schemas/trace.ts';

export type Trace = Inferred<typeof traceSchema>;

/** One execution of a step, or a manual step that the run has come to. */
export type RecordedVisit = Inferred<typeof visitSchema>;

export type VisitOutput = Inferred<typeof visitOutputSchema>;

export type VisitRow = Inferred<typeof visitRowSchema>;

export type ProvedUndo = Inferred<typeof provedUndoSchema>;
