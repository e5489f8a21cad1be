// Changes one key of a TOML text, and no other byte. The functions are pure, and throw the parser's error for invalid TOML.
import type { AST } from 'toml-eslint-parser';
import { loadParser } from './toml-parser.cjs';

type Table = AST.TOMLTopLevelTable | AST.TOMLTable | AST.TOMLInlineTable;
type Keyed<Node> = { readonly key: string; readonly node: Node };

function parse(text: string): AST.TOMLProgram {
  // The parser misplaces the end of a `0` that ends the text.
  return loadParser().parseTOML(`${text.replace(/^\uFEFF/, ' ')}\n`, { tomlVersion: '1.1' });
}

/** Returns null for valid TOML. */
export function findSyntaxError(text: string): string | null {
  try {
    parse(text);
    return null;
  } catch (error) {
    if (error instanceof loadParser().ParseError)
      return `line ${error.lineNumber}: ${error.message}`;
    throw error;
  }
}

/**
 * Lists all pairs and tables by their dotted keys. The key of a table ends with a dot, or is empty for the top
 * level.
 */
function indexText(text: string) {
  const pairs: Keyed<AST.TOMLKeyValue>[] = [];
  const tables: Keyed<Table>[] = [];
  const visit = (table: Table, prefix: string): void => {
    tables.push({ key: prefix, node: table });
    for (const node of table.body) {
      if (node.type === 'TOMLTable') {
        visit(node, `${node.resolvedKey.join('.')}.`);
        continue;
      }
      const key = prefix + loadParser().getStaticTOMLValue(node.key).join('.');
      pairs.push({ key, node });
      if (node.value.type === 'TOMLInlineTable') visit(node.value, `${key}.`);
    }
  };
  visit(parse(text).body[0], '');
  return { pairs, tables };
}

function findPair(text: string, key: string): AST.TOMLKeyValue | undefined {
  return indexText(text).pairs.find((pair) => pair.key === key)?.node;
}

/** Returns the values by their dotted keys, in the order of the text. */
export function readValues(text: string): ReadonlyMap<string, unknown> {
  return new Map(
    indexText(text).pairs.map(({ key, node }) => [
      key,
      loadParser().getStaticTOMLValue(node.value),
    ]),
  );
}

/** Returns the value as it is written. */
export function readSource(text: string, key: string): string | undefined {
  const pair = findPair(text, key);
  return pair && text.slice(...pair.value.range);
}

/** Writes what an operator has typed as TOML. It becomes a string, unless it is exactly one TOML value other than a date. */
export function formatValue(typed: string): string {
  const line = `value = ${typed}`;
  const isToml = findSyntaxError(line) === null && readSource(line, 'value') === typed;
  return isToml && !(readValues(line).get('value') instanceof Date) ? typed : JSON.stringify(typed);
}

function splice(text: string, from: number, to: number, inserted = ''): string {
  return text.slice(0, from) + inserted + text.slice(to);
}

/** Returns the offsets of the line around `at`. `end` is before its line break, and `next` is after it. */
function findLine(text: string, at: number) {
  const start = text.slice(0, at).lastIndexOf('\n') + 1;
  const end = at + text.slice(at).search(/\r?\n|$/);
  return { start, end, next: text.indexOf('\n', end) + 1 || text.length };
}

function detectLineBreak(text: string): string {
  return /\r?\n/.exec(text)?.[0] ?? '\n';
}

/** Inserts a line below a range, with the indentation of the range's first line. */
function insertLineBelow(text: string, [from, to]: AST.Range, line: string): string {
  const indent = /^[ \t]*/.exec(text.slice(findLine(text, from).start))?.[0];
  const { end } = findLine(text, to);
  return splice(text, end, end, `${detectLineBreak(text)}${indent}${line}`);
}

function findCommaAfter(text: string, at: number): AST.Range | undefined {
  const token = parse(text).tokens.find(({ range }) => range[0] >= at);
  return token?.value === ',' ? token.range : undefined;
}

/**
 * Adds an item to a list in the list's own style: on the same line, or on a new one, with or without a last comma.
 */
function appendItem(text: string, list: AST.TOMLArray | AST.TOMLInlineTable, item: string): string {
  const last = (list.type === 'TOMLArray' ? list.elements : list.body).at(-1);
  if (last === undefined) return splice(text, list.range[0] + 1, list.range[0] + 1, item);
  const [from, to] = last.range;
  const comma = findCommaAfter(text, to);
  const endsOnThatLine = findLine(text, comma?.[1] ?? to).end >= list.range[1];
  if (endsOnThatLine) return splice(text, to, to, `, ${item}`);
  if (comma !== undefined) return insertLineBelow(text, [from, comma[1]], `${item},`);
  return splice(insertLineBelow(text, last.range, item), to, to, ',');
}

/** Removes the whole line if at most a comment would be left of it. */
function removeRange(text: string, from: number, to: number): string {
  const { start } = findLine(text, from);
  const { end, next } = findLine(text, to);
  const isAlone = /^\s*(#.*)?$/.test(text.slice(start, from) + text.slice(to, end));
  return isAlone ? splice(text, start, next) : splice(text, from, to);
}

/** Removes an item of a list together with one comma: the one after it, or for the last item the one before it. */
function removeItem(text: string, [from, to]: AST.Range): string {
  const comma = findCommaAfter(text, to);
  if (comma === undefined) {
    const separator = /,[ \t]*$/.exec(text.slice(0, from));
    return removeRange(text, separator?.index ?? from, to);
  }
  const separator = /^[ \t]*,[ \t]*/.exec(text.slice(to));
  if (separator === null) return removeRange(splice(text, ...comma), from, to);
  return removeRange(text, from, to + separator[0].length);
}

/** Sets a key to `source`, which is a value in TOML. An equal value keeps its spelling. */
export function setKey(text: string, key: string, source: string): string {
  const pair = findPair(text, key);
  if (pair === undefined) return insertKey(text, key, source);
  const changed = splice(text, ...pair.value.range, source);
  const [old, wanted] = [text, changed].map((one) => JSON.stringify(readValues(one).get(key)));
  return old === wanted ? text : changed;
}

/** Adds a key in a new table at the end of the text, or to the table that it belongs to if that exists. */
function insertKey(text: string, key: string, source: string): string {
  const parent = key.slice(0, key.lastIndexOf('.') + 1);
  const eol = detectLineBreak(text);
  const ended = /[^\n]$/.test(text) ? text + eol : text;
  const header = `[${parent.slice(0, -1)}]`;
  const withNewTable = [ended, header, `${key.slice(parent.length)} = ${source}`, ''].join(eol);
  const [nearest] = indexText(text)
    .tables.filter((table) => key.startsWith(table.key))
    .sort((left, right) => right.key.length - left.key.length);
  // A table that exists already, by a header, dotted keys or braces, cannot get another header.
  if (nearest === undefined || findSyntaxError(withNewTable) === null) return withNewTable;
  const { node } = nearest;
  const line = `${key.slice(nearest.key.length)} = ${source}`;
  if (node.type === 'TOMLInlineTable') return appendItem(text, node, line);
  const last = node.body.findLast(({ type }) => type === 'TOMLKeyValue');
  const above = last ?? (node.type === 'TOMLTable' ? node.key : undefined);
  return above === undefined ? `${line}${eol}${text}` : insertLineBelow(text, above.range, line);
}

/** Removes a key, or the header of an empty table of this name. */
export function unsetKey(text: string, key: string): string {
  const pair = findPair(text, key);
  if (pair !== undefined) return removeItem(text, pair.range);
  const table = indexText(text).tables.find((one) => one.key === `${key}.`)?.node;
  return table?.body.length === 0 ? removeRange(text, ...table.range) : text;
}

export function addElement(text: string, key: string, element: string): string {
  const list = findPair(text, key)?.value;
  if (list?.type !== 'TOMLArray') return setKey(text, key, JSON.stringify([element]));
  if (list.elements.some((one) => loadParser().getStaticTOMLValue(one) === element)) return text;
  return appendItem(text, list, JSON.stringify(element));
}

export function removeElement(text: string, key: string, element: string): string {
  const list = findPair(text, key)?.value;
  if (list?.type !== 'TOMLArray') return text;
  const found = list.elements.find((one) => loadParser().getStaticTOMLValue(one) === element);
  return found === undefined ? text : removeElement(removeItem(text, found.range), key, element);
}
