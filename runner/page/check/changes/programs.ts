// The obvious changes in Python and JavaScript. The source is searched, not parsed.
import type { RecognisedChange } from '../../../model/runbook.ts';
import { gravest, mutating } from './change.ts';
import { statementChange } from './sql.ts';

export type ProgramLanguage = 'python' | 'node';

const calls: Readonly<Record<ProgramLanguage, readonly RegExp[]>> = {
  python: [
    /\b(?:os\.(?:remove|unlink|rmdir|removedirs|rename|replace|chmod|chown|truncate|killpg)|shutil\.(?:move|copy\w*|chown)|rmtree)(?=\()/,
    /\bos\.kill(?=\((?![^)]*,\s*0\s*\)))/,
    /(?<=\.)(?:unlink|rmdir|write_text|write_bytes)(?=\()/,
    /\bopen(?=\(\s*f?["']\/(?!tmp\/|dev\/)[^"']*["']\s*,\s*(?:mode=)?["'](?:[wax]|r\+))/,
    /\b(?:requests|httpx|session|client)\.(?:post|put|patch|delete)(?=\()/,
    /(?<=\.)(?:(?:delete|put)_(?:object|item|bucket)s?|(?:terminate|stop|reboot)_instances|(?:create|delete|patch|replace)_namespace\w*|(?:insert|update|delete)_(?:one|many)|flushall|flushdb)(?=\()/,
  ],
  node: [
    /\b(?:rm|rmdir|unlink|rename|truncate|chmod|chown|cp|copyFile)(?:Sync)?(?=\()/,
    /\b(?:writeFile|appendFile)(?:Sync)?(?=\(\s*(?:["'`]\/(?!tmp\/|dev\/)|process\.env))/,
    /\bprocess\.kill(?=\((?![^)]*,\s*0\s*\)))/,
    /\b(?:axios|got)\.(?:post|put|patch|delete)(?=\()/,
  ],
};

const method = /\bmethod["']?\s*[:=]\s*["'`](POST|PUT|PATCH|DELETE)["'`]/i;
const starts =
  /\b(?:os\.(?:system|popen)|subprocess\.\w+|check_(?:call|output)|Popen|(?:exec|execFile|spawn)(?:Sync)?)\(([^\n]*(?:\n[^\n]*)?)/g;
const queries = /\.(?:execute\w*|query|exec)\(\s*f?("""|["'`])(.*?)\1/gs;
const strings = /(["'`])(.*?)\1/g;

export interface ProgramChange extends RecognisedChange {
  /** Offset in the source. */
  readonly start: number;
}

/** Returns the gravest change among the statements that a program in any language hands to a database. */
export function queryChange(code: string): ProgramChange | undefined {
  return gravest(
    [...code.matchAll(queries)].map(({ 2: sql = '', index }) => {
      const change = statementChange(sql);
      return change && { ...change, start: index };
    }),
  );
}

/** `shellChange` recognises the command lines that the program starts. */
export function programChange(
  language: ProgramLanguage,
  source: string,
  shellChange: (code: string) => RecognisedChange | undefined,
): ProgramChange | undefined {
  const comment = language === 'python' ? /^\s*#.*/gm : /^\s*\/\/.*/gm;
  const code = source.replaceAll(comment, (text) => ' '.repeat(text.length));
  const found: (ProgramChange | undefined)[] = [];
  const note = (change: RecognisedChange | undefined, start: number): void => {
    found.push(change && { risk: change.risk, command: change.command, start });
  };
  for (const call of calls[language]) {
    const match = call.exec(code);
    if (match !== null) note(mutating(match[0]), match.index);
  }
  const request = method.exec(code);
  if (request !== null) note(mutating(request[1]?.toUpperCase() ?? ''), request.index);
  found.push(queryChange(code));
  for (const { 1: args = '', index } of code.matchAll(starts)) {
    const [first = '', ...rest] = [...args.matchAll(strings)].map(([, , text = '']) => text);
    const words = [first, ...rest.map((word) => `'${word.replaceAll("'", '')}'`)];
    note(shellChange(first.includes(' ') ? first : words.join(' ')), index);
  }
  return gravest(found);
}
