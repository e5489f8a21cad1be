/** A change that an earlier run has left in effect, and that this run is about to make again. */
export interface Leftover {
  /** One sentence without its period, which names that run. */
  readonly reason: string;
  /** How to resume, undo or close that run. A line that begins with spaces is a command, and must not be wrapped. */
  readonly commands: readonly string[];
}
