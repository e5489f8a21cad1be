// Functions of other phases that updates need. They are injected, so that samples are parsed and judged exactly like in
// a run, without imports from those phases.
import type { JsonPattern, Placeholder, TextLine } from '../../../model/expectation.ts';
import type { Observation } from '../../../model/observation.ts';
import type { Runbook, Step } from '../../../model/runbook.ts';
import type { Verdict } from '../../../model/verdict.ts';

export type Variables = Readonly<Record<string, string>>;

export type PiecesLine = Extract<TextLine, { kind: 'pieces' }>;

/** JSON with the position of every value. */
export type JsonSource = { readonly offset: number; readonly length: number } & (
  | {
      readonly kind: 'object';
      readonly members: readonly { readonly key: string; readonly value: JsonSource }[];
    }
  | { readonly kind: 'array'; readonly items: readonly JsonSource[] }
  | { readonly kind: 'scalar'; readonly value: string | number | boolean | null }
);

export interface UpdateTools {
  /** Undefined if the text is not a valid page. */
  readonly readPage: (text: string) => Runbook | undefined;
  readonly judge: (
    step: Step,
    observation: Observation,
    variables: Variables,
  ) => Verdict | Promise<Verdict>;
  /** The lines of the output as the matcher compares them. */
  readonly outputLines: (output: Uint8Array) => readonly string[];
  readonly decode: (output: Uint8Array) => string;
  /** Whether a sample with this text matches exactly this text. */
  readonly isLiteral: (text: string) => boolean;
  /** `reason`: the line has the right structure and only a value is wrong. */
  readonly matchLine: (
    expected: PiecesLine,
    line: string,
    variables: Variables,
  ) =>
    | { readonly kind: 'match'; readonly captured: readonly (readonly [string, string])[] }
    | { readonly kind: 'mismatch'; readonly reason?: string };
  /** For an unordered sample, the index of each line's partner in the output, and those of the lines that it does not allow. */
  readonly pairRows: (
    expected: readonly TextLine[],
    lines: readonly string[],
    variables: Variables,
  ) => { readonly partners: ReadonlyMap<TextLine, number>; readonly surplus: readonly number[] };
  /** Undefined if the value is accepted. */
  readonly rejectValue: (
    placeholder: Placeholder,
    text: string,
    variables: Variables,
  ) => string | undefined;
  /** Throws if the text is not valid JSON. */
  readonly parseJsonSource: (text: string) => JsonSource;
  /** One sentence per problem. Undefined if the text is not one JSON document. */
  readonly compareJson: (
    pattern: JsonPattern,
    json: string,
    variables: Variables,
  ) => readonly string[] | undefined;
}

/** Positions of secrets in order, without overlaps. */
export type FindSecrets = (
  text: string,
) => readonly { readonly from: number; readonly to: number; readonly name: string }[];
