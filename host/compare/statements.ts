// Reads unit files, INI, TOML, simple YAML and environment files as statements, and takes some of their edits back.
import { diffArrays } from 'diff';

export type Statement = {
  readonly kind: 'comment' | 'header' | 'setting' | 'other';
  readonly section: string;
  readonly name: string;
  /** The value has neither comments nor layout. */
  readonly value: string;
  /** The text is as in the file, with its line breaks. */
  readonly text: string;
};

export type Edit = Statement & { readonly edit: 'added' | 'removed' | 'kept' };

// "a \"b\"" or 'c'
const quoted = /"(?:[^"\\\n]|\\.)*"|'[^'\n]*'/g;
// seeds = [
const listStart = /^[^=:]*[=:]\s*\[/;
// `seeds:` or `text: |` at the end of a line of YAML
const blockStart = /^\S[^\n]*:\s*[|>]?-?\r?\n/;
// [Service] or [[cluster.peers]]
const headerLine = /^\[+([\w."' -]+)\]+$/;
// export A=1, "a": 1 or listen 80;
const settingLine = /^(?:export )?"?([A-Za-z_][\w./-]*)"?( ?= ?|: | )(.*)$/s;

/** A longer statement is taken for a list or string that is never closed. */
const mostStatementLines = 100;

/** Returns the name of a setting with its section, such as `server.port`. */
export const keyOf = ({ section, name }: Statement): string =>
  [section, name].filter(Boolean).join('.');

/** Removes each comment that follows a value. A `#` inside quotes is no comment. */
export function stripComments(text: string): string {
  return text.replace(new RegExp(`(${quoted.source})|[ \\t]#.*`, 'g'), '$1');
}

/** Counts the lines of the statement that begins with the first. A list that is never closed has one. */
function countLines(lines: readonly string[]): number {
  let text = '';
  for (const [at, line] of lines.entries()) {
    text += line;
    const bare = stripComments(text).replace(quoted, '');
    const isInList = listStart.test(bare) && bare.split('[').length > bare.split(']').length;
    const isInString = text.split(/"""|'''/).length % 2 === 0;
    const isInBlock = blockStart.test(text) && /^(?:\s+\S|- )/.test(lines[at + 1] ?? '');
    const isContinued = /\\\r?\n$/.test(line);
    if (!(isInList || isInString || isInBlock || isContinued)) return at + 1;
  }
  return 1;
}

/**
 * Reads one statement, which may have several lines. What is neither a header nor a setting is of the kind `other`.
 */
function parseStatement(text: string, section: string, hasTrailingComments: boolean): Statement {
  const code = (hasTrailingComments ? stripComments(text) : text)
    .replace(/[ \t\r\n]+/g, ' ')
    .replace(/^ | $/g, '');
  const header = headerLine.exec(code)?.[1];
  if (header) return { kind: 'header', section: header, name: '', value: '', text };
  const [, name, sign, value = ''] = settingLine.exec(code) ?? [];
  // Formats that have sections assign with an equals sign.
  if (name && (section === '' || sign?.includes('=')))
    return { kind: 'setting', section, name, value, text };
  return { kind: 'other', section, name: '', value: code, text };
}

/**
 * Splits a file into statements. `hasTrailingComments` is false for systemd and INI, which take such a comment as
 * part of the value, and also begin comments with `;`.
 */
export function parseStatements(file: string, hasTrailingComments: boolean): readonly Statement[] {
  const lines = file.match(/[^\n]*\n|[^\n]+/g) ?? [];
  const comment = hasTrailingComments ? /^[ \t\r\n]*(?:#|$)/ : /^\s*(?:[#;]|$)/;
  const statements: Statement[] = [];
  let section = '';
  let at = 0;
  while (at < lines.length) {
    const line = lines[at] ?? '';
    if (comment.test(line)) {
      statements.push({ kind: 'comment', section: '', name: '', value: line, text: line });
      at += 1;
      continue;
    }
    const count = countLines(lines.slice(at, at + mostStatementLines));
    const text = lines.slice(at, at + count).join('');
    const statement = parseStatement(text, section, hasTrailingComments);
    statements.push(statement);
    section = statement.section;
    at += count;
  }
  return statements;
}

/** Removes the spaces and the last comma of a list, which do not change it. */
function tightenList(value: string): string {
  if (!value.startsWith('[')) return value;
  return value.replace(new RegExp(`(${quoted.source})|, ?(?=\\])| `, 'g'), '$1');
}

const identify = (one: Statement): string => `${one.kind} ${keyOf(one)} ${tightenList(one.value)}`;

/** Returns the statements of both versions in one order. Comments stay as they are now. */
export function listEdits(
  before: readonly Statement[],
  now: readonly Statement[],
): readonly Edit[] {
  // The diff only has the identities, so each part takes its statements from the front of these two queues.
  const old = [...before];
  const present = [...now];
  const parts = diffArrays(before.map(identify), now.map(identify));
  return parts.flatMap(({ added, removed, value: { length } }): readonly Edit[] => {
    const fromOld = added ? [] : old.splice(0, length);
    if (removed)
      return fromOld
        .filter(({ kind }) => kind !== 'comment')
        .map((one) => ({ ...one, edit: 'removed' }));
    return present
      .splice(0, length)
      .map((one) => ({ ...one, edit: added && one.kind !== 'comment' ? 'added' : 'kept' }));
  });
}

/** Returns what follows a header in its own version of the file. */
function listMembers(edits: readonly Edit[], header: Edit): readonly Edit[] {
  const rest = edits
    .slice(edits.indexOf(header) + 1)
    .filter(({ kind, edit }) => kind !== 'comment' && [header.edit, 'kept'].includes(edit));
  const end = rest.findIndex(({ kind }) => kind === 'header');
  return end < 0 ? rest : rest.slice(0, end);
}

/** Leaves out settings that have only moved, and headers that come and go with their settings. */
export function selectMeaningful(edits: readonly Edit[]): readonly Edit[] {
  const listValues = (key: string, not: Edit['edit']) =>
    edits
      .filter((one) => one.edit !== not && one.kind !== 'comment' && keyOf(one) === key)
      .map(identify)
      .join('\n');
  return edits.filter(
    (one) =>
      one.edit !== 'kept' &&
      listValues(keyOf(one), 'added') !== listValues(keyOf(one), 'removed') &&
      (one.kind !== 'header' || listMembers(edits, one).every(({ edit }) => edit === 'kept')),
  );
}

/** Returns the present text without the chosen edits, or nothing if that would move a setting to another section. */
export function revertEdits(edits: readonly Edit[], chosen: readonly Edit[]): string | undefined {
  const isChosen = (one: Edit): boolean => {
    if (chosen.includes(one)) return true;
    if (one.kind !== 'header') return false;
    // Lines that somebody appends to a drop-in later need its header.
    if (
      one.edit === 'added' &&
      /^(?:Service|Unit|Slice)$/.test(one.section) &&
      one === edits.find(({ kind }) => kind === 'header')
    )
      return false;
    const members = listMembers(edits, one);
    return members.some(isChosen) && (one.edit === 'removed' || members.every(isChosen));
  };
  const left = edits.filter(
    (one) => one.edit === 'kept' || (one.edit === 'removed') === isChosen(one),
  );
  let section = '';
  for (const one of left) {
    if (one.kind === 'header') section = one.section;
    if (one.kind === 'setting' && one.section !== section) return undefined;
  }
  return left
    .map(({ text }, at) => (text.endsWith('\n') || at === left.length - 1 ? text : `${text}\n`))
    .join('');
}
