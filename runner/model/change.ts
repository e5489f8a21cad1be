/** A step that has changed the system, or has begun to. */
export interface Change {
  /** The number of its visit in the run. */
  readonly at: number;
  readonly file: string;
  readonly step: string;
  /** The elements of the loops around it. */
  readonly elements: Readonly<Record<string, string>>;
  /** The variables for its undo, as the change left them; `PWD` is its directory. Null: without a value. */
  readonly values: Readonly<Record<string, string | null>>;
}
