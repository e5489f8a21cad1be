/** What the commands that work on files get from outside, and what they give back. */

export type BackupOutput = {
  readonly text: string;
  /** False: what was verified cannot be trusted. */
  readonly ok: boolean;
  /** For standard error. */
  readonly note?: string;
};

export type BackupEdges = {
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Unix milliseconds. */
  readonly wallMs: number;
};
