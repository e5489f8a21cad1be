// Passes data about a fence from the Markdown plugin to the code renderer: as one quoted word in the fence's info
// string, base64url, because the renderer interprets braces, quotes and slashes.

/** The line above a query names its client, and has these labels on its buttons. */
export interface SqlButtons {
  readonly client: string;
  readonly shell: string;
  readonly psql: string;
}

/** A fence that belongs to a step. */
export type StepFence =
  /** The exact commands for the copy button, because the renderer trims trailing white space. */
  | {
      readonly kind: 'command';
      readonly stepId: string;
      readonly code: string;
      readonly sql?: SqlButtons | undefined;
    }
  /** Commands with their output; `code` contains only the commands. */
  | {
      readonly kind: 'transcript';
      readonly stepId: string;
      readonly code: string;
    }
  | {
      readonly kind: 'expectation';
      readonly stepId: string;
      readonly caption: string;
    };

const word = 'runbook-step';

/** Replaces the author's info string, so that step attributes cannot be mistaken for renderer options. */
export function toFenceMeta(fence: StepFence): string {
  // Commands are wrapped, so that they are completely visible on small screens. Output keeps its columns.
  const look = fence.kind === 'command' ? 'frame="none" wrap hangingIndent=4' : 'frame="none"';
  return `${look} ${word}="${Buffer.from(JSON.stringify(fence)).toString('base64url')}"`;
}

/** Reads the data back; `undefined` for a fence that does not belong to a step. */
export function fromFenceMeta(read: (word: string) => string | undefined): StepFence | undefined {
  const value = read(word);
  return value === undefined
    ? undefined
    : (JSON.parse(Buffer.from(value, 'base64url').toString()) as StepFence);
}
