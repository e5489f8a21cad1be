// Composes the text that a reader copies. It has a step's code below its values, so that it works in any new shell.

/** A need is a variable of a step that does not come from the reader's environment. */
export interface Need {
  readonly name: string;
  /** It is a secret, or an earlier command assigns it, so the value in the reader's shell comes first. */
  readonly isSetInShell?: true;
  /** The command has no use for it, but the check of its output has. */
  readonly isForCheck?: true;
  /** The command tests it, or has a fallback. */
  readonly isOptional?: true;
  /** If it is the element of a loop, this is the variable with the list. */
  readonly list?: string;
}

type Values = Readonly<Record<string, string>>;

/** This says what a shell needs in order to run a step's code as the test did. */
export interface Dialect {
  /** This command reads the code from standard input. Shell code has none. */
  readonly client?: string | undefined;
  /** The client reads these lines before the code. For SQL, they have `\getenv NAME NAME` for each variable. */
  readonly opening?: string | undefined;
  /** The client reads this line after the code. */
  readonly closing?: string | undefined;
}

export interface Command {
  /** These lines stand above and below the step's own code. */
  readonly above: readonly string[];
  readonly below: readonly string[];
  /** The reader must supply these values first. */
  readonly missing: readonly string[];
  /** This is what the Copy button puts into the clipboard. */
  readonly text: string;
}

/** Puts a step's values above its code. While one is missing, the text only prints which. */
export function composeCommand(
  code: string,
  needs: readonly Need[],
  values: Values,
  { client, opening, closing }: Dialect = {},
): Command {
  const used = needs.filter(({ isForCheck }) => !isForCheck);
  const lacking = used.filter(({ name, isOptional }) => values[name] === undefined && !isOptional);
  const missing = lacking.flatMap(({ name, isSetInShell }) => (isSetInShell ? [] : name));
  const guards = lacking.flatMap(({ name, isSetInShell }) =>
    isSetInShell ? `"\${${name}?is not set in this shell}"` : [],
  );
  const above = used.flatMap((need) => assignValue(need, values[need.name]));
  const below: string[] = [];
  // Outside a group, an interactive shell would go on with the next line.
  if (guards.length > 0) {
    above.push(`{ : ${guards.join(' ')}`);
    below.push('}');
  }
  if (client) {
    above.push(`${client} <<'END_OF_STEP'`);
    if (opening) above.push(...opening.split('\n').map((line) => setInPsql(line, used, values)));
    below.unshift('END_OF_STEP');
    if (closing) below.unshift(closing);
  }
  // Copying nothing would leave the previous command in the clipboard.
  const text =
    missing.length > 0
      ? `echo 'Nothing was run. The runbook needs a value for ${missing.join(', ')}.' >&2; false`
      : [...above, code, ...below].join('\n');
  return { above, below, missing, text };
}

/** Returns the line that gives a variable its value. A run exports all values, so the programs of a step may read them. */
function assignValue(need: Need, value: string | undefined): readonly string[] {
  const { name, isSetInShell, isOptional } = need;
  if (value === undefined && isSetInShell) return [`export ${name}`];
  // The shell may still have the value of an earlier incident.
  if (value === undefined) return isOptional ? [`unset ${name}`] : [];
  const word = isSetInShell ? `\${${name}:-${quoteWord(value)}}` : quoteWord(value);
  return [`export ${name}=${word}`];
}

/**
 * Replaces `\getenv` with a value that the page knows, because the environment does not reach a psql behind `ssh`. A
 * value with a line break would leave its quotes.
 */
export function setInPsql(line: string, needs: readonly Need[], values: Values): string {
  const need = needs.find(({ name }) => line.endsWith(` ${name} ${name}`));
  const value = need && !need.isSetInShell && values[need.name];
  return value && /^.*$/.test(value)
    ? `\\set ${need.name} '${value.replaceAll(/['\\]/g, '$&$&')}'`
    : line;
}

/** Quotes a value so that it is one word for the shell, whatever is in it. */
export function quoteWord(value: string): string {
  return /^[\w@%+:,./-]+$/.test(value) ? value : `'${value.replaceAll("'", `'\\''`)}'`;
}
