// Interface of a reporter: converts the events of a run to text as they occur. The caller writes the text.
import type { RunEvent } from '../../model/event.ts';

export interface ReportOptions {
  /** Whether to use ANSI colours. */
  readonly color: boolean;
  /** Whether the output is a terminal whose last line can be overwritten, to show the running step. */
  readonly live: boolean;
  /** Width of the terminal in characters. */
  readonly columns: number;
  /** Unguessable word. `github` encloses the output of steps in it, so that they cannot issue workflow commands. */
  readonly token: string;
  /** Prefix for the paths of pages, relative to the repository's root; empty for the root itself. */
  readonly folder: string;
  /** Whether `pretty` shows why a step with `within=` does not hold while it is still trying. Default false. */
  readonly showsAttempts?: boolean;
}

export type Reporter = (
  events: AsyncIterable<RunEvent>,
  options: ReportOptions,
) => AsyncIterable<string>;
