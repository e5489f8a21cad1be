// What edited settings are called, which of them belong together, and how they are shown.
import { groupBy } from '../model/change.ts';
import { findFamily, isReadVariable } from '../model/directives.ts';
import { maskForeignLine, maskLine } from '../model/mask.ts';
import { type Edit, keyOf, stripComments } from './statements.ts';

/** Edits that are only taken back together. */
export type EditGroup = readonly [Edit, ...Edit[]];

/** The name of the group of lines that no longer parse as what they were. */
const garbledGroup = '';
const systemdSections: readonly string[] = ['Unit', 'Service', 'Slice', 'Install', 'Manager'];

// ReadOnlyPaths or ExecStartPre, whose lines add up
const listDirective = /Paths$|^Exec(?!Start$)/;
// ExecStartPre or SetCredential, whose values are other programs' arguments or secrets
const opaqueDirective = /^(?:Exec(?!Start$)|SetCred)/;
// The _size of pool_size, but all of max_connections stays
const nameSuffix = /(?<!max|min|enable)[_-].*/;

/** Returns whether systemd acts on the setting itself, and does not just hand it to the service. */
export function isDirective({ section, name }: Edit): boolean {
  return systemdSections.includes(section) && name !== 'Environment';
}

/** Returns the environment variables that an edit sets. */
export function listVariables({ section, name, value }: Edit): readonly string[] {
  if (name === 'Environment') return value.match(/(?<=^|[ "'])\w+(?==)/g) ?? [];
  return section === '' && /^[A-Z][A-Z\d_]+$/.test(name) ? [name] : [];
}

export function nameEdit(edit: Edit): string {
  if (edit.kind === 'other') return 'text';
  const variables = listVariables(edit);
  if (variables.length > 0) return variables.join(' ');
  return isDirective(edit) && edit.name !== '' ? edit.name : keyOf(edit);
}

/** A misspelt name or header, or a line that is no longer a setting, must come back together with what it was. */
export function isGarbled(edit: Edit, all: readonly Edit[]): boolean {
  if (edit.kind === 'other') return true;
  const isAlone = (one: Edit) =>
    !all.some((other) => other.edit !== one.edit && keyOf(other) === keyOf(one));
  const isAlike = (other: Edit) =>
    other.kind === 'other'
      ? other.value.includes(edit.name) || edit.value.includes(other.value)
      : other.value === edit.value && isAlone(other) && !isDirective(edit);
  return isAlone(edit) && all.some((other) => other.edit !== edit.edit && isAlike(other));
}

function nameDirectiveGroup(edit: Edit, all: readonly Edit[]): string {
  const { isOne, names } = findFamily(edit.name);
  if (isOne) return names.source;
  // New lines of a list may come from different people.
  const isNewItem = listDirective.test(edit.name) && all.every((one) => one.edit === 'added');
  return isNewItem ? edit.text : edit.name;
}

function nameGroup(edit: Edit, all: readonly Edit[]): string {
  if (isGarbled(edit, all)) return garbledGroup;
  if (isDirective(edit)) return nameDirectiveGroup(edit, all);
  const name = nameEdit(edit);
  // Programs check their timings against each other.
  if (/timeout|interval/i.test(name)) return `${edit.section} timing`;
  return listVariables(edit).length > 0 ? name : name.replace(nameSuffix, '');
}

/** Returns one group for each setting, or family of settings. */
export function groupEdits(edits: readonly Edit[]): readonly EditGroup[] {
  return [...groupBy(edits, (edit) => nameGroup(edit, edits)).values()];
}

/** Returns an edit as a masked line of a diff. `isPrivateTable`: bare words may be accounts with their passwords. */
export function showEdit(edit: Edit, unit: string, isPrivateTable: boolean): string {
  const line = stripComments(edit.text)
    .replace(/[ \t\r\n]+/g, ' ')
    .trim();
  const isUnknown =
    edit.kind === 'other' ||
    (isPrivateTable && edit.kind === 'setting' && !/^[^ ]+(?: ?=|: )/.test(line)) ||
    opaqueDirective.test(edit.name) ||
    listVariables(edit).some((name) => !isReadVariable(name, unit));
  const sign = edit.edit === 'added' ? '+' : '-';
  return `${sign} ${isUnknown ? maskForeignLine(line, unit) : maskLine(line)}`;
}
