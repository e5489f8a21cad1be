import type { CaptureNote } from './captures.ts';
import type { Report } from './diagnostics.ts';
import type { JqProblem } from './jq-problem.ts';

/** Dependencies of the expectation parsers. */
export interface ReadContext {
  readonly report: Report;
  readonly noteCapture: CaptureNote;
  readonly jqProblem: JqProblem | undefined;
}
