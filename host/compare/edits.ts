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
// port = 80, or port: 80
const assignment = /^[^ ]+(?: ?=|: )/;
// The A and the B of Environment=A=1 "B=2"
const assignedVariable = /(?<=^|[ "'])\w+(?==)/g;
// LOG_LEVEL, as a line of an environment file names it
const variableName = /^[A-Z][A-Z\d_]+$/;

/** The manager's `DefaultEnvironment` gives variables to every service, as a unit's `Environment` does to one. */
export function isEnvironment({ name }: Edit): boolean {
  return name === 'Environment' || name === 'DefaultEnvironment';
}

/** Returns whether systemd acts on the setting itself, and does not just hand it to the service. */
export function isDirective(edit: Edit): boolean {
  return systemdSections.includes(edit.section) && !isEnvironment(edit);
}

/** Returns the environment variables that an edit sets. */
export function listVariables(edit: Edit): readonly string[] {
  const { section, name, value } = edit;
  if (isEnvironment(edit)) return value.match(assignedVariable) ?? [];
  return section === '' && variableName.test(name) ? [name] : [];
}

/** Returns what the list of changes calls an edit: its variables, its directive, or its key with its section. */
export function nameEdit(edit: Edit): string {
  if (edit.kind === 'other') return 'text';
  const variables = listVariables(edit);
  if (variables.length > 0) return variables.join(' ');
  return isDirective(edit) && edit.name !== '' ? edit.name : keyOf(edit);
}

/**
 * Returns whether an edit is half of a misspelt name or header, or of a line that is no longer a setting. Both
 * halves must be taken back together.
 */
export function isGarbled(edit: Edit, all: readonly Edit[]): boolean {
  if (edit.kind === 'other') return true;
  if (hasCounterpart(edit, all)) return false;
  return all.some((other) => other.edit !== edit.edit && looksLike(edit, other, all));
}

/** Returns whether the same key was both removed and added, which is an ordinary change of its value. */
function hasCounterpart(edit: Edit, all: readonly Edit[]): boolean {
  return all.some((other) => other.edit !== edit.edit && keyOf(other) === keyOf(edit));
}

/** Returns whether `other` may be what has become of a setting: text that contains it, or its value by another name. */
function looksLike(edit: Edit, other: Edit, all: readonly Edit[]): boolean {
  if (other.kind === 'other')
    return other.value.includes(edit.name) || edit.value.includes(other.value);
  // Unrelated directives often have the same value, such as `yes`.
  if (isDirective(edit)) return false;
  return other.value === edit.value && !hasCounterpart(other, all);
}

function nameDirectiveGroup(edit: Edit, all: readonly Edit[]): string {
  const { isOne, names } = findFamily(edit.name);
  if (isOne) return names.source;
  // New lines of a list may come from different people.
  const isNewItem = listDirective.test(edit.name) && all.every((one) => one.edit === 'added');
  return isNewItem ? edit.text : edit.name;
}

/** Returns a name that an edit shares with those that cannot be taken back without it. */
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
  const sign = edit.edit === 'added' ? '+' : '-';
  const isBareWords = edit.kind === 'setting' && !assignment.test(line);
  if (isOpaque(edit, unit) || (isPrivateTable && isBareWords))
    return `${sign} ${maskForeignLine(line, unit)}`;
  return `${sign} ${maskLine(line)}`;
}

/** Returns whether we cannot tell what a line's values mean, so that any of them may be a secret. */
function isOpaque(edit: Edit, unit: string): boolean {
  if (edit.kind === 'other' || opaqueDirective.test(edit.name)) return true;
  return listVariables(edit).some((name) => !isReadVariable(name, unit));
}
