// Reads unit files, INI, TOML, simple YAML and environment files as statements, and takes some of their edits back.
import { diffArrays } from 'diff';

export type Statement = {
  readonly kind: 'comment' | 'header' | 'setting' | 'other';
  readonly section: string;
  readonly name: string;
  /** Without comments and layout. */
  readonly value: string;
  /** With its line breaks. */
  readonly text: string;
};

export type Edit = Statement & { readonly edit: 'added' | 'removed' | 'kept' };

const quoted = /"(?:[^"\\\n]|\\.)*"|'[^'\n]*'/g;

export const keyOf = ({ section, name }: Statement): string =>
  [section, name].filter(Boolean).join('.');

export function stripComments(text: string): string {
  return text.replace(new RegExp(`(${quoted.source})|[ \\t]#.*`, 'g'), '$1');
}

/** How many lines the statement has that begins with the first. A list that is never closed has one. */
function countLines(lines: readonly string[]): number {
  let text = '';
  for (const [at, line] of lines.entries()) {
    text += line;
    const bare = stripComments(text).replace(quoted, '');
    const isInList =
      /^[^=:]*[=:]\s*\[/.test(bare) && bare.split('[').length > bare.split(']').length;
    const isInString = text.split(/"""|'''/).length % 2 === 0;
    const isInBlock =
      /^\S[^\n]*:\s*[|>]?-?\r?\n/.test(text) && /^(?:\s+\S|- )/.test(lines[at + 1] ?? '');
    if (!(isInList || isInString || isInBlock || /\\\r?\n$/.test(line))) return at + 1;
  }
  return 1;
}

/** `hasTrailingComments`: false for systemd, which takes them as part of the value. */
export function parseStatements(file: string, hasTrailingComments: boolean): readonly Statement[] {
  const lines = file.match(/[^\n]*\n|[^\n]+/g) ?? [];
  const statements: Statement[] = [];
  let section = '';
  for (let at = 0; at < lines.length; ) {
    const isComment = (hasTrailingComments ? /^[ \t\r\n]*(?:#|$)/ : /^\s*(?:[#;]|$)/).test(
      lines[at] ?? '',
    );
    const count = isComment ? 1 : countLines(lines.slice(at, at + 100));
    const text = lines.slice(at, at + count).join('');
    at += count;
    const code = (hasTrailingComments ? stripComments(text) : text)
      .replace(/[ \t\r\n]+/g, ' ')
      .replace(/^ | $/g, '');
    const header = /^\[+([\w."' -]+)\]+$/.exec(code)?.[1];
    const [, name, sign, value = ''] =
      /^(?:export )?"?([A-Za-z_][\w./-]*)"?( ?= ?|: | )(.*)$/s.exec(code) ?? [];
    section = header ?? section;
    if (isComment) statements.push({ kind: 'comment', section: '', name: '', value: text, text });
    else if (header) statements.push({ kind: 'header', section, name: '', value: '', text });
    else if (name && (section === '' || sign?.includes('=')))
      statements.push({ kind: 'setting', section, name, value, text });
    else statements.push({ kind: 'other', section, name: '', value: code, text });
  }
  return statements;
}

const tightenList = (value: string): string =>
  value.startsWith('[')
    ? value.replace(new RegExp(`(${quoted.source})|, ?(?=\\])| `, 'g'), '$1')
    : value;
const identify = (one: Statement): string => `${one.kind} ${keyOf(one)} ${tightenList(one.value)}`;

export function listEdits(
  before: readonly Statement[],
  now: readonly Statement[],
): readonly Edit[] {
  let [old, present] = [0, 0];
  return diffArrays(before.map(identify), now.map(identify)).flatMap(
    ({ added, removed, value }) => {
      const part = removed
        ? before.slice(old, old + value.length)
        : now.slice(present, present + value.length);
      old += added ? 0 : value.length;
      present += removed ? 0 : value.length;
      const edit = added ? 'added' : removed ? 'removed' : 'kept';
      // Comments stay as they are now.
      return part
        .filter(({ kind }) => !removed || kind !== 'comment')
        .map((one): Edit => ({ ...one, edit: one.kind === 'comment' ? 'kept' : edit }));
    },
  );
}

/** What follows a header in its own version of the file. */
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

/** The present text without the chosen edits. Undefined if that would move a setting to another section. */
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
    if (one.kind === 'header') ({ section } = one);
    if (one.kind === 'setting' && one.section !== section) return undefined;
  }
  return left
    .map(({ text }, at) => (text.endsWith('\n') || at === left.length - 1 ? text : `${text}\n`))
    .join('');
}
