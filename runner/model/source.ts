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
