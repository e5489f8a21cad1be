/** Returns jq's error message for an invalid filter; undefined if it is valid. */
export type JqProblem = (filter: string) => string | undefined;
