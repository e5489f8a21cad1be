import type { SourceSpan } from './source.ts';

/** Type of the values that a placeholder accepts. */
export type ValueType =
  /** In text, the shortest possible part of the line; in JSON, any value. */
  | 'any'
  /** Characters without white space; in JSON, a string without white space. */
  | 'word'
  /** In text the same as `any`; in JSON, any string. */
  | 'string'
  | 'integer'
  | 'number'
  | 'boolean'
  /** RFC 3339 date and time, e.g. `2026-01-05T10:00:00.004Z`. */
  | 'timestamp'
  /** `250ms`, `1.5s`, `10m`, `2h`. */
  | 'duration'
  /** `512`, `12Ki`, `1.5 GiB`, `20 MB`: a number of bytes; units are converted for comparisons. */
  | 'bytes'
  /** `55%`, `0.3 %`; compared by the number before the sign. */
  | 'percent'
  /** Words, separated by white space or commas; in JSON also an array of them. */
  | 'list'
  /** Like `word`, but masked in all output and reports. */
  | 'secret';

/** A literal, or the value of a shell variable captured by an earlier step (`$NAME`). */
export type Operand =
  | { readonly kind: 'literal'; readonly text: string }
  | { readonly kind: 'variable'; readonly name: string };

/** A condition inside a placeholder, such as `<number below 0.20>`. Numeric, except `other-than` and `equal-to`. */
export type Condition =
  | {
      readonly kind: 'below' | 'above' | 'at-most' | 'at-least' | 'other-than';
      readonly operand: Operand;
    }
  | { readonly kind: 'between'; readonly low: Operand; readonly high: Operand }
  /** `near 0.5 within 0.05` (in the value's own unit) or `near 100 within 5%` (of `operand`). */
  | {
      readonly kind: 'near';
      readonly operand: Operand;
      readonly tolerance: { readonly kind: 'absolute' | 'relative'; readonly text: string };
    };

/**
 * Placeholder for a varying value: `<[NAME] [type] [condition]>`. An upper-case NAME captures the matched value into a
 * shell variable for later steps. `<$NAME>` accepts only the value that was captured before.
 */
export interface Placeholder {
  readonly type: ValueType;
  readonly capture?: string;
  readonly condition?: Condition;
  /** Set for `<$NAME>`: the variable that the output must equal. */
  readonly equals?: Operand;
  /** It stands for a size in the output of an SQL step, where a `kB` has 1,024 bytes. Absent: no. */
  readonly isSqlSize?: true;
  /** The original text, including brackets. */
  readonly source: string;
}

/** One line of an expected text: literal text and placeholders, or `...` for any number of lines. */
export type TextLine =
  | { readonly kind: 'any-lines'; readonly line: number }
  | {
      readonly kind: 'pieces';
      readonly pieces: readonly (string | Placeholder)[];
      /** Line of the Markdown file. */
      readonly line: number;
      readonly source: string;
      /**
       * In a table, what separates its columns, whose padding then does not count. A table with one column has `borders`.
       * Absent: it is in no table.
       */
      readonly columns?: 'borders' | 'blanks';
    };

/** An expected JSON value. Objects are subsets; arrays match in order and length unless they contain a `rest`. */
export type JsonPattern =
  /** `source`: original spelling of a number, which JavaScript may round. Absent if `value` prints the same. */
  | {
      readonly kind: 'literal';
      readonly value: string | number | boolean | null;
      readonly source?: string;
    }
  | { readonly kind: 'placeholder'; readonly placeholder: Placeholder }
  | { readonly kind: 'object'; readonly members: readonly (readonly [string, JsonPattern])[] }
  /** An item of kind `rest` (written `"..."`) matches any number of items. */
  | {
      readonly kind: 'array';
      readonly items: readonly (JsonPattern | { readonly kind: 'rest' })[];
    };

/** The stream that an expectation applies to. Default in a page: `stdout`. */
export type OutputStream = 'stdout' | 'stderr';

/** A condition that a step must meet. `span` is its position for error messages. */
export type Expectation =
  /** Compares the output line by line, without trailing white space. */
  | {
      readonly kind: 'text';
      readonly stream: OutputStream;
      readonly lines: readonly TextLine[];
      /** Its rows may come in any order. Absent: no. */
      readonly isUnordered?: true;
      readonly span: SourceSpan;
      readonly source: string;
    }
  /** None of these lines may occur in the output, not even as a part of a line. */
  | {
      readonly kind: 'absent';
      readonly stream: OutputStream;
      readonly lines: readonly Extract<TextLine, { kind: 'pieces' }>[];
      readonly span: SourceSpan;
      readonly source: string;
    }
  /** The trimmed output must match this ECMAScript expression completely (flags `msu`). */
  | {
      readonly kind: 'regex';
      readonly stream: OutputStream;
      readonly pattern: string;
      readonly span: SourceSpan;
      readonly source: string;
    }
  /** The output must be JSON, and each jq filter must return at least one result, and only `true`. */
  | {
      readonly kind: 'jq';
      readonly stream: OutputStream;
      readonly filters: readonly { readonly line: number; readonly source: string }[];
      readonly span: SourceSpan;
      readonly source: string;
    }
  /** The output must be one JSON document that contains at least this. */
  | {
      readonly kind: 'json';
      readonly stream: OutputStream;
      readonly pattern: JsonPattern;
      readonly span: SourceSpan;
      readonly source: string;
    }
  /** Exit code; 0 by default. A list: one of them. `failure`: any other code. `any`: a decision judges the output instead. */
  | {
      readonly kind: 'exit-code';
      readonly code: number | readonly number[] | 'failure' | 'any';
      readonly span: SourceSpan;
    }
  /** Minimum or maximum duration of one attempt, on the monotonic clock. Operands are durations. */
  | {
      readonly kind: 'duration';
      readonly condition: Condition;
      readonly span: SourceSpan;
      readonly source: string;
    };
