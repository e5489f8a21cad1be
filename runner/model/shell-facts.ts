// What a step does with its shell. The parser reads this from the syntax tree, so that nobody else searches the code.

export interface VariableRead {
  readonly name: string;
  /** Every use has a value for the case that it is empty, as in `${NAME:-other}`. */
  readonly hasFallback?: boolean;
  /** The step is prepared for an empty value: it has a fallback, tests the variable, or may set it first. */
  readonly isGuarded?: boolean;
}

export interface VariableWrite {
  readonly name: string;
  /** The shell does not keep it, as in `NAME=value command`, in a subshell or after `local`. */
  readonly isTemporary?: true;
  /** The value, if the code spells it out. */
  readonly value?: string;
  /** The variable whose value it gets, as in `NAME=$OTHER`. */
  readonly copyOf?: string;
}

/** An empty list is absent. */
export interface ShellFacts {
  /** The variables that it takes from its shell, in the order of their first use. */
  readonly reads?: readonly VariableRead[];
  /** Each place at which it may set a variable. */
  readonly writes?: readonly VariableWrite[];
  /** The variables that it puts into the environment of programs, or takes out of it. */
  readonly exports?: readonly string[];
  /** The programs and functions that its shell calls, as they are written. */
  readonly calls?: readonly string[];
  /** The functions that it defines. */
  readonly functions?: readonly string[];
  /** Its commands that set variables which the page does not show, such as `source production.env`. */
  readonly loaders?: readonly string[];
  /** The exit codes with which its known questions, such as `grep`, say no. */
  readonly answeringCodes?: readonly number[];
  /** It runs a team's own file, such as `./deploy.sh` or `make`, or prints its environment. So it may read any variable. */
  readonly readsEnvironment?: true;
}
