// Turns text such as `<pod-name>` in commands into parameters.

import { isReservedVariable } from '../../model/reserved-variables.ts';
import { readSqlScript } from '../../page/sql/script.ts';

export interface ImportedParameter {
  readonly description: string;
  readonly label?: string;
  readonly withoutPort?: true;
  readonly type?: 'secret';
}

/** `words` are what the page calls it. */
export function describeParameter(name: string, words: string): ImportedParameter {
  return {
    description: `The value for ${words}.`,
    ...(/(?:PASSWORD|TOKEN|API_KEY)$/.test(name) && { type: 'secret' }),
  };
}

/** Not a here-document, a named group, `<in >out`, or what tools print for a missing value. */
const placeholder =
  /(?<![<?\\]|\?P)<(?!(?:none|nil|unknown|no value)>)(?:"[\w :]+" )?[A-Za-z](?:[\w ,./-]*\w)?>(?![A-Za-z&])/g;
const hereDocument = /(?<!<)<<-? *(["'\\]?)(\w+)["']?/;
/** The pieces that decide how a variable must be quoted. */
const token = new RegExp(`${placeholder.source}|\\\\.|\\$\\(|["'()]|(?<=^|\\s)#`, 'g');

/** Those of one page. */
export class Placeholders {
  readonly parameters: Record<string, ImportedParameter> = {};
  readonly #page: string;

  constructor(page: string) {
    this.#page = page;
  }

  /** `left`: those in a quoted here-document, where the shell expands nothing. */
  replace(code: readonly string[]): {
    readonly lines: readonly string[];
    readonly left: readonly string[];
    readonly isOpen: boolean;
  } {
    const open: string[] = [];
    const left: string[] = [];
    let document: RegExpExecArray | null = null;
    const lines = code.map((line) => {
      if (document === null) {
        document = hereDocument.exec(line);
        return this.#inCommand(line, open);
      }
      const [, quote, end] = document;
      if (line.trim() === end) document = null;
      if (quote === '') return line.replaceAll(placeholder, (text) => this.#variable(text, '"'));
      left.push(...(line.match(placeholder) ?? []));
      return line;
    });
    return { lines, left, isOpen: document !== null || open.length > 0 };
  }

  /** `'<name>'` becomes a value, and `"<name>"` an identifier. `left` has the others, which could be any piece of SQL. */
  replaceInSql(sql: string): { readonly code: string; readonly left: readonly string[] } {
    const quoted = new RegExp(`(["'])(${placeholder.source})\\1`, 'g');
    const code = sql.replaceAll(
      quoted,
      (_, quote: string, text: string) => `:${quote}${this.#declare(text)}${quote}`,
    );
    return { code, left: readSqlScript(code).uncommented.match(placeholder) ?? [] };
  }

  /** `open`: the quotes and parentheses that are open, innermost last. */
  #inCommand(line: string, open: string[]): string {
    let isComment = false;
    return line.replaceAll(token, (text) => {
      const inner = open.at(-1);
      if (isComment) return text;
      if (text.startsWith('<')) return this.#variable(text, inner);
      isComment = text === '#' && inner !== '"' && inner !== "'";
      track(text, open);
      return text;
    });
  }

  #variable(text: string, quote: string | undefined): string {
    // A tag of XML.
    if (this.#page.includes(`</${text.slice(1)}`)) return text;
    const name = this.#declare(text);
    if (quote === '"') return `\${${name}}`;
    return quote === "'" ? `'"$${name}"'` : `"$${name}"`;
  }

  /** Returns the name of the placeholder's parameter. */
  #declare(text: string): string {
    const words = text.slice(1, -1);
    const label = /([A-Za-z_]\w*) label (?:from|of|in) (?:the )?alert/.exec(words)?.[1];
    const wanted = (label ?? words)
      .replaceAll(/[^A-Za-z0-9]+/g, '_')
      .replace(/^_/, '')
      .toUpperCase();
    const name = this.#isTaken(wanted) ? `GIVEN_${wanted}` : wanted;
    this.parameters[name] = {
      ...describeParameter(name, words),
      ...this.parameters[name],
      ...(label && { label }),
    };
    return name;
  }

  /** A variable that the page sets to something else would replace the reader's value. */
  #isTaken(name: string): boolean {
    return (
      isReservedVariable(name) ||
      /^(?:USER|HOSTNAME|KUBECONFIG)$/.test(name) ||
      new RegExp(`\\b${name}=(?!["']?<)|\\b(?:for|read(?: -r)?) ${name}\\b`).test(this.#page)
    );
  }
}

function track(text: string, open: string[]): void {
  const inner = open.at(-1);
  // Between single quotes, a backslash escapes nothing.
  if (inner === "'" ? text.endsWith("'") : text === inner) open.pop();
  else if (inner === "'") return;
  else if (text === '$(' || (text === '(' && inner !== '"')) open.push(')');
  else if (inner !== '"' && (text === '"' || text === "'")) open.push(text);
}
