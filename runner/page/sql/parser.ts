// Asks PostgreSQL's own parser. The package's entry point only starts asynchronously, and pages are parsed
// synchronously, so this calls the compiled functions itself.
import type { Node, ParseResult } from 'libpg-query';
import { loadParserFiles } from './parser-files.ts';

interface Parser {
  readonly _malloc: (size: number) => number;
  readonly _free: (address: number) => void;
  readonly _wasm_parse_query: (address: number) => number;
  readonly _wasm_parse_plpgsql: (address: number) => number;
  readonly _wasm_free_string: (address: number) => void;
  readonly UTF8ToString: (address: number) => string;
  readonly HEAPU8: Uint8Array;
}

let parser: Parser | undefined;

/** `incomplete` means that more text could make it a statement, as after `BEGIN ATOMIC SELECT 1;`. */
export function parseSql(text: string): readonly Node[] | 'incomplete' | 'invalid' {
  const answer = ask('_wasm_parse_query', text);
  if (answer === 'syntax error at end of input') return 'incomplete';
  if (!answer.startsWith('{')) return 'invalid';
  const { stmts = [] } = JSON.parse(answer) as ParseResult;
  return stmts.flatMap(({ stmt }) => stmt ?? []);
}

/** Returns the tree of a `DO` statement's body, unless that is not valid PL/pgSQL. */
export function parsePlpgsql(text: string): object | undefined {
  const answer = ask('_wasm_parse_plpgsql', text);
  return answer.startsWith('{') ? JSON.parse(answer) : undefined;
}

/** Returns a tree as JSON, or the message of an error. */
function ask(entry: '_wasm_parse_query' | '_wasm_parse_plpgsql', text: string): string {
  parser ??= startParser();
  const bytes = Buffer.from(`${text}\0`);
  try {
    const question = parser._malloc(bytes.length);
    parser.HEAPU8.set(bytes, question);
    const address = parser[entry](question);
    const answer = parser.UTF8ToString(address);
    parser._wasm_free_string(address);
    parser._free(question);
    return answer;
  } catch (error) {
    // A statement that is nested too deeply overflows the stack, which damages the parser's memory.
    parser = undefined;
    return String(error);
  }
}

function startParser(): Parser {
  const { start, wasm } = loadParserFiles();
  const options = { compiledWasm: new WebAssembly.Module(wasm) };
  // With a compiled module, the parser is ready before this call returns.
  void start(options);
  return options as typeof options & Parser;
}

type NodeType<Each = Node> = Each extends Each ? keyof Each : never;
export type NodeOf<Type extends NodeType> = Extract<Node, Record<Type, unknown>>[Type];

/** Returns each key of a tree with its value, from the top down. The key of a node is its type. */
export function listEntries(tree: unknown): readonly (readonly [string, unknown])[] {
  const entries: (readonly [string, unknown])[] = [];
  const visit = (part: unknown): void => {
    if (typeof part !== 'object' || part === null) return;
    for (const entry of Object.entries(part)) {
      entries.push(entry);
      visit(entry[1]);
    }
  };
  visit(tree);
  return entries;
}

export function findNodes<Type extends NodeType>(tree: unknown, type: Type): NodeOf<Type>[] {
  return listEntries(tree).flatMap(([key, value]) => (key === type ? [value as NodeOf<Type>] : []));
}
