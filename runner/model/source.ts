/** A range in a Markdown file. Lines and columns start at 1, as in editors. */
export interface SourceSpan {
  readonly line: number;
  readonly column: number;
  /** Last line, inclusive. */
  readonly endLine: number;
  /** Column after the last character. */
  readonly endColumn: number;
}

/** In characters. One mebibyte is a hundred times the longest useful page. */
export const longestPage = 1024 * 1024;

/** Text on a page that a reader may type into a shell. */
export interface Snippet {
  readonly code: string;
  readonly span: SourceSpan;
  /** It is a block of commands. In a sentence or a transcript, parts of a command may be left out. */
  readonly isWhole: boolean;
}
