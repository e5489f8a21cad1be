// A doubt is what keeps a recorded run from standing for the page as it is now.
import type { Step } from '../model/runbook.ts';
import type { SourceSpan } from '../model/source.ts';
import type { DiffLine } from '../model/verdict.ts';
import { digestChecks, digestCommand } from './digests.ts';

export interface Doubt {
  /** As the plan names it. */
  readonly file: string;
  readonly span: SourceSpan;
  readonly message: string;
  /** The step that a new run must execute. Absent: the run as a whole matters. */
  readonly step?: string | undefined;
  /** Any run that gives this proof ends the doubt. Absent: only a new run of the same scenario does. */
  readonly proof?: string | undefined;
  /** Present if the recorded output contradicts the page. */
  readonly contradiction?: { readonly diff: readonly DiffLine[] } | undefined;
}

export const firstLine: SourceSpan = { line: 1, column: 1, endLine: 1, endColumn: 4 };

/** The names of what a run can prove. `file` is the path in the record. */
export const proofs = {
  /** The step has been executed with this command, and has passed these checks. */
  step: (file: string, step: Step) => proofs.visit(file, digestCommand(step), digestChecks(step)),
  visit: (file: string, command: string, checks: string) => `step ${file} ${command} ${checks}`,
  /** One command has run directly after another. An empty digest is the beginning or the end of the page. */
  order: (before: string, after: string) => `order ${before} ${after}`,
  frame: (file: string, digest: string) => `frame ${file} ${digest}`,
  undo: (file: string, digest: string) => `undo ${file} ${digest}`,
};
