// Why a recorded run does not stand for a test as it is now.
import type { Proof } from './audit.ts';
import type { SourceSpan } from './source.ts';
import type { DiffLine } from './verdict.ts';

export interface StaleReason {
  /** `unknown`: the record does not say what the run has depended on. `unknown-files`: it says that of all but the files. */
  readonly kind:
    | 'never-run'
    | 'page'
    | 'scenario'
    | 'fixture'
    | 'config'
    | 'files'
    | 'runner'
    | 'variable'
    | 'unknown'
    | 'unknown-files';
  readonly message: string;
  /** The edited place, with the path that the plan has for its file. Absent: the test as a whole. */
  readonly file?: string;
  readonly span?: SourceSpan;
  /** Present if the recorded output contradicts the page. */
  readonly contradiction?: { readonly diff: readonly DiffLine[] } | undefined;
  /** What a new run must prove besides its Outcome. */
  readonly proofs?: readonly Proof[];
}

export const firstLine: SourceSpan = { line: 1, column: 1, endLine: 1, endColumn: 4 };
