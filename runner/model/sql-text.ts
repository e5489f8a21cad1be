// Reads the text of an SQL step as psql does: its strings and comments, its variables, and its statements.

/**
 * Matches one token that may hide others: a comment, a cast, a variable such as `:'SLOT'`, a quoted text, or a word,
 * in which `$` and a final `E` begin nothing.
 */
const token =
  /--[^\n]*|\/\*.*?\*\/|::|:'(\w+)'|:"(\w+)"|:([A-Za-z_]\w*)|[eE]'(?:[^'\\]|\\.|'')*'|'[^']*'|"[^"]*"|(\$(?:[A-Za-z_]\w*)?\$).*?\4|\w[\w$]*/gs;

export interface SqlVariable {
  readonly name: string;
  /** psql puts the value of a bare `:NAME` into the statement as it is, where it would be executed. */
  readonly isBare: boolean;
  readonly start: number;
  readonly end: number;
}

export function listSqlVariables(code: string): readonly SqlVariable[] {
  return [...code.matchAll(token)].flatMap(({ 0: text, 1: literal, 2: quoted, 3: bare, index }) => {
    const name = literal ?? quoted ?? bare;
    if (name === undefined) return [];
    return { name, isBare: bare !== undefined, start: index, end: index + text.length };
  });
}

/** Returns the variables that the step takes from its shell. Those in lower case, and those that it sets, are psql's own. */
export function listSqlValues(code: string): readonly string[] {
  const setsItself = (name: string): boolean =>
    new RegExp(String.raw`\\(?:set|getenv)\s+${name}\b|"${name}"[^;]*\\gset`).test(
      code.replaceAll(`:"${name}"`, ''),
    );
  const variables = listSqlVariables(code);
  const names = variables.flatMap(({ name }) => (/^[A-Z][A-Z0-9_]*$/.test(name) ? name : []));
  // A variable that is also used bare gets no value, so the server refuses the statement.
  const isBare = (name: string) => variables.some((each) => each.name === name && each.isBare);
  return [...new Set(names)].filter((name) => !isBare(name) && !setsItself(name));
}

/** Returns the text with blanks in the place of its comments. */
export function hideComments(code: string): string {
  return code.replaceAll(token, (text) => (/^(?:--|\/\*)/.test(text) ? blank(text) : text));
}

/** Returns the text with blanks in the place of its comments and of all that is quoted. */
export function hideQuotes(code: string): string {
  return code.replaceAll(token, (text) =>
    /^(?:--|\/\*|[eE]?'|["$])/.test(text) ? blank(text) : text,
  );
}

function blank(text: string): string {
  return text.replaceAll(/[^\n]/g, ' ');
}

export interface SqlStatement {
  /** It has no comments, and nothing that is quoted. A command of psql, such as `\x`, is a statement too. */
  readonly text: string;
  readonly start: number;
}

export function listStatements(code: string): readonly SqlStatement[] {
  const found = hideQuotes(code).matchAll(/\\[^;\n\\][^\n\\]*|[^\s;\\][^;\\]*/g);
  return [...found].map(({ 0: text, index }) => ({ text: text.trimEnd(), start: index }));
}

/** Matches a statement that begins or ends a transaction, or sets its mode. */
export const controlsTransaction =
  /^(?:begin|start\s+transaction|commit|end|rollback(?!\s+to\b)|abort|prepare\s+transaction|set\s+transaction)\b/i;

/** Matches what PostgreSQL refuses inside a transaction, or may refuse, such as a procedure that commits. */
const refusesTransaction =
  /^(?:vacuum|cluster|reindex|call|discard|alter\s+system|(?:create|drop|alter)\s+(?:database|tablespace|subscription)|(?:create|drop)\s+(?:unique\s+)?index\s+concurrently|alter\s+table\s.*\sconcurrently|\\gexec)\b/is;

export function needsOwnTransaction(code: string): boolean {
  return listStatements(code).some(
    ({ text }) =>
      controlsTransaction.test(text) ||
      refusesTransaction.test(text) ||
      (/^do\b/i.test(text) && /\bcommit\s*;/i.test(code)),
  );
}
