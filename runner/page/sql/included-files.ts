// Puts the files behind `\i` into the text of an SQL step, so that they are checked like that text. psql still reads them itself.
import { dirname, isAbsolute, join } from 'node:path/posix';
import type { IncludedFile, Step } from '../../model/runbook.ts';
import { type PsqlCommand, readSqlScript, type TextRange } from './script.ts';

/** Returns the text of a file, or undefined if it cannot be read. A relative path begins where the step's shell does. */
export type FileReader = (path: string) => string | undefined;

const includes = /^(?:i|ir|include|include_relative)$/;

export function listIncludeCommands(code: string): readonly PsqlCommand[] {
  return readSqlScript(code)
    .parts.filter((part) => part.kind === 'command')
    .filter(({ name }) => includes.test(name));
}

/** Returns those files of a script that can be read. `chain` has the files that have led to it, the outermost first. */
export function readIncludedFiles(
  code: string,
  read: FileReader,
  chain: readonly string[] = [],
): readonly IncludedFile[] {
  const moved = readSqlScript(code).parts.find(
    (part) => part.kind === 'command' && part.name === 'cd',
  );
  return listIncludeCommands(code).flatMap((command) => {
    const { start, end } = command;
    const path = findPath(command, chain.at(-1));
    if (path === undefined || chain.includes(path)) return [];
    if (moved !== undefined && moved.start < start && !isAbsolute(path)) return [];
    const own = read(path);
    if (own === undefined) return [];
    const text = insertFiles(own, readIncludedFiles(own, read, [...chain, path]));
    // psql sends the last statement of a file, even if it lacks a semicolon.
    return { start, end, text: `\n${withoutQuits(text)}\n;` };
  });
}

/** Matches `name` and `'a name'`, but nothing that psql would first expand, such as a variable or `~`. */
const plainPath = /^(?:(?<bare>[^\s'"`:~][^\s'"`:]*?);*|'(?<quoted>[^'\\~][^'\\]*)';*)$/;

function findPath({ name, args }: PsqlCommand, parent: string | undefined): string | undefined {
  const { bare, quoted } = plainPath.exec(args)?.groups ?? {};
  const path = bare ?? quoted;
  if (path === undefined || isAbsolute(path)) return path;
  const isRelativeToParent = parent !== undefined && /^(?:ir|include_relative)$/.test(name);
  return join(isRelativeToParent ? dirname(parent) : '.', path);
}

/** In a file, `\q` does not end the step. */
function withoutQuits(code: string): string {
  const quits = readSqlScript(code).parts.filter(
    (part) => part.kind === 'command' && (part.name === 'q' || part.name === 'quit'),
  );
  return insertFiles(
    code,
    quits.map(({ start, end }) => ({ start, end, text: '\n' })),
  );
}

export function insertFiles(code: string, files: readonly IncludedFile[]): string {
  let result = '';
  let from = 0;
  for (const { start, end, text } of files) {
    result += code.slice(from, start) + text;
    from = end;
  }
  return result + code.slice(from);
}

/** Returns the step with the text of its files in the place of their commands. */
export function expandStep(step: Step): Step {
  const files = step.sql?.included ?? [];
  return files.length === 0 ? step : { ...step, code: insertFiles(step.code, files) };
}

/** Returns the place in the step's own text for one in its expanded text. Whatever a file has is at its `\i`. */
export function locateInStep(
  files: readonly IncludedFile[] | undefined,
  { start, end }: TextRange,
): TextRange {
  let added = 0;
  for (const file of files ?? []) {
    if (start < file.start + added) break;
    if (start < file.start + added + file.text.length) return { start: file.start, end: file.end };
    added += file.text.length - (file.end - file.start);
  }
  return { start: start - added, end: end - added };
}

/** Returns the first command whose file was looked for, and could not be read. */
export function findUnreadFile(
  step: Step,
): { readonly text: string; readonly at: TextRange } | undefined {
  if (step.sql?.included === undefined) return undefined;
  const [command] = listIncludeCommands(expandStep(step).code);
  return (
    command && {
      text: `\\${command.name} ${command.args}`,
      at: locateInStep(step.sql.included, command),
    }
  );
}
