/** Without `json`, only the syntax of the filter is checked. */
export interface JqQuestion {
  readonly filter: string;
  readonly json?: string;
}

export type JqAnswer =
  | { readonly kind: 'filter' }
  | { readonly kind: 'no-filter'; readonly reason: string }
  /** The number of results, and the first ones that are not `true`, as JSON. */
  | { readonly kind: 'result'; readonly yielded: number; readonly others: readonly string[] }
  /** The filter failed on this input. */
  | { readonly kind: 'error'; readonly reason: string }
  /** The host does not let jq start, whatever the question. */
  | { readonly kind: 'unavailable'; readonly reason: string }
  /** Timeout, or jq itself crashed: the result is unknown. */
  | { readonly kind: 'crash'; readonly reason: string };

export type RunJq = (filter: string, json: string) => Exclude<JqAnswer, { kind: 'unavailable' }>;
