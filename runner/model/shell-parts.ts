/** Parts of the state of a shell, by name. */
export interface ShellParts {
  readonly variables: readonly string[];
  readonly functions: readonly string[];
  readonly directory?: string;
}
