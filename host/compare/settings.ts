// Changes in the files that the service or systemd reads for it: one for each setting, or family of settings.
import { type Change, groupBy, mentions, planWrite, ties } from '../model/change.ts';
import { maskForeignLine, maskLine } from '../model/mask.ts';
import { type FileEntry, readProperty } from '../model/snapshot.ts';
import { type Context, isBelow } from './context.ts';
import { findFamily, isReadVariable, parseLimit } from './directives.ts';
import { findGuard, findPaths, reasons } from './guards.ts';
import {
  type Edit,
  keyOf,
  listEdits,
  parseStatements,
  revertEdits,
  selectMeaningful,
  stripComments,
} from './statements.ts';

type Verdict = Pick<Change, 'tie' | 'why' | 'clues' | 'isReadAtStart'> & {
  readonly guard?: string | undefined;
};
type Group = readonly [Edit, ...Edit[]];

const isDirective = ({ section, name }: Edit): boolean =>
  /^(?:Unit|Service|Slice|Install|Manager)$/.test(section) && name !== 'Environment';

function listVariables({ section, name, value }: Edit): readonly string[] {
  if (name === 'Environment') return value.match(/(?<=^|[ "'])\w+(?==)/g) ?? [];
  return section === '' && /^[A-Z][A-Z\d_]+$/.test(name) ? [name] : [];
}

function nameEdit(edit: Edit): string {
  if (edit.kind === 'other') return 'text';
  return listVariables(edit).join(' ') || (isDirective(edit) && edit.name) || keyOf(edit);
}

/** A misspelt name or header, or a line that is no longer a setting, must come back together with what it was. */
function isGarbled(edit: Edit, all: readonly Edit[]): boolean {
  const isAlone = (one: Edit) =>
    !all.some((other) => other.edit !== one.edit && keyOf(other) === keyOf(one));
  const isAlike = (other: Edit) =>
    other.kind === 'other'
      ? other.value.includes(edit.name) || edit.value.includes(other.value)
      : other.value === edit.value && isAlone(other) && !isDirective(edit);
  return (
    edit.kind === 'other' ||
    (isAlone(edit) && all.some((other) => other.edit !== edit.edit && isAlike(other)))
  );
}

function nameGroup(edit: Edit, all: readonly Edit[]): string {
  if (isGarbled(edit, all)) return '';
  if (isDirective(edit)) {
    const { isOne, names } = findFamily(edit.name);
    return isOne
      ? names.source
      : /Paths$|^Exec(?!Start$)/.test(edit.name) && all.every((one) => one.edit === 'added')
        ? edit.text
        : edit.name;
  }
  const name = nameEdit(edit);
  // Programs check their timings against each other.
  if (/timeout|interval/i.test(name)) return `${edit.section} timing`;
  return listVariables(edit).length > 0 ? name : name.replace(/(?<!max|min|enable)[_-].*/, '');
}

function showEdit({ unit }: Context, edit: Edit): string {
  const line = stripComments(edit.text)
    .replace(/[ \t\r\n]+/g, ' ')
    .trim();
  const isUnknown =
    edit.kind === 'other' ||
    /^(?:Exec(?!Start$)|SetCred)/.test(edit.name) ||
    listVariables(edit).some((name) => !isReadVariable(name, unit));
  return `${edit.edit === 'added' ? '+' : '-'} ${isUnknown ? maskForeignLine(line, unit) : maskLine(line)}`;
}

function judgeDirective(context: Context, group: Group): Verdict {
  const name = group[0].name.replace(/^Default/, '');
  const family = findFamily(name);
  const listValues = (side: string) =>
    group.filter(({ edit }) => edit === side).map(({ value }) => value);
  const [from, to] = [
    Math.min(...listValues('removed').map(parseLimit)),
    Math.min(...listValues('added').map(parseLimit)),
  ];
  const why = 'applied to the service';
  if (family.ample && to >= from) return { tie: ties.remote };
  const paths = group.flatMap(({ value }) => findPaths(value));
  const needed = name === 'ReadOnlyPaths' ? context.data : context.used;
  const hidesPath =
    family.confines &&
    name !== 'ReadWritePaths' &&
    paths.some((path) => needed.some((one) => isBelow(one, path)));
  const isShare =
    name !== 'CPUQuota' && to >= 10 && listValues('added').some((value) => value.endsWith('%'));
  const isOptional = group.every(
    ({ value }) =>
      value.startsWith('-') &&
      !(name === 'EnvironmentFile' && context.now.files.has(value.slice(1))),
  );
  const isMild = (family.ample && (to >= family.ample || isShare)) || isOptional;
  const isNamed =
    family.error?.test(context.error) || paths.some((path) => mentions(context.error, path));
  return {
    tie: hidesPath ? ties.likely : isMild ? Math.min(family.tie, ties.remote) : family.tie,
    why,
    clues:
      family.tie === ties.none
        ? []
        : [
            `${name}=`,
            ...paths.filter((path) => !context.config.includes(path) || name === 'EnvironmentFile'),
            family.error ?? '',
          ],
    isReadAtStart: !family.isLive,
    guard: family.confines && !isNamed ? reasons.access : undefined,
  };
}

function judgeSetting({ unit, settings, now }: Context, group: Group): Verdict {
  const variables = group.flatMap(listVariables);
  const isRead =
    variables.length === 0 ||
    variables.some(
      (name) => isReadVariable(name, unit) || new RegExp(`\\$\\{?${name}\\b`).test(settings),
    );
  const isCosmetic = group.every((edit) =>
    /(?<![a-z])(?:log|logging|description|labels?)(?![a-z])/i.test(nameEdit(edit)),
  );
  // DB_POOL_SIZE is `--pool-size` in an error.
  const options = isRead
    ? variables.map((name) =>
        name
          .toLowerCase()
          .replace(/^[^_]*/, '-')
          .replaceAll('_', '-'),
      )
    : [];
  const words = group.flatMap((edit) => [
    ...(edit.kind === 'other' ? [] : [nameEdit(edit), /[_-]/.test(edit.name) ? edit.name : '']),
    ...(edit.edit === 'added'
      ? (edit.value.match(/--[\w-]+|\/[\w./-]{4,}|\d+(?:\.\d+){3}/g) ?? [])
      : []),
  ]);
  return {
    tie: isRead ? (isCosmetic ? ties.possible : ties.applied) : ties.remote,
    why: isRead ? 'read by the service' : undefined,
    clues: [...words, ...options].filter((word) => word.length > 3),
    isReadAtStart: readProperty(now, 'CanReload') !== 'yes',
  };
}

/** Parsers often name only the line. */
function listLineClues(path: string, edits: readonly Edit[], group: Group): readonly RegExp[] {
  const file = path.replace(/.*\//, '').replace(/\W/g, '\\$&');
  let line = 1;
  return edits
    .filter(({ edit }) => edit !== 'removed')
    .flatMap((edit) => {
      const at = line;
      line += edit.text.split('\n').length - 1;
      return group.includes(edit)
        ? new RegExp(`${file}(?::|.*line )${at}\\b|line ${at}\\b.*${file}`)
        : [];
    });
}

function restoreWhole(
  context: Context,
  path: string,
  old: FileEntry,
  edits: readonly Edit[],
): Change {
  const file = context.now.files.get(path);
  // What is left of the file may have newer decisions about access and data. Its last line may be cut off.
  const isCut = file?.text !== undefined && old.text?.startsWith(file.text);
  const added = isCut
    ? []
    : edits.filter(({ edit, kind }) => edit === 'added' && kind === 'setting');
  const isDropIn = /\.d\/[^/]+$/.test(path);
  const guarded = isDropIn ? edits : added;
  const reason = guarded.length > 0 ? findGuard(context, guarded) : undefined;
  return {
    object: path,
    what: file ? 'damaged or replaced' : 'deleted',
    identity: [],
    diff: edits.map((edit) => showEdit(context, edit)),
    tie: isDropIn
      ? Math.max(ties.remote, ...edits.map((edit) => judgeGroup(context, [edit]).tie))
      : ties.blocking,
    why: 'read for the service',
    clues: [path],
    isReadAtStart: true,
    remedy: reason
      ? { reason }
      : { steps: [planWrite(path, file, old, old.text ?? '')], needsRestart: true },
  };
}

function judgeGroup(context: Context, group: Group): Verdict {
  return (isDirective(group[0]) ? judgeDirective : judgeSetting)(context, group);
}

/** The old text must be known, if there was a file. */
export function compareSettings(context: Context, path: string): readonly Change[] {
  const [old, file] = [context.before.files.get(path), context.now.files.get(path)];
  const hasTrailingComments = !path.includes('/systemd/') && !/\.(?:ini|cnf)$/.test(path);
  const before = parseStatements(old?.text ?? '', hasTrailingComments);
  const now = parseStatements(file?.text ?? '', hasTrailingComments);
  const edits = listEdits(before, now);
  const changed = selectMeaningful(edits);
  if (changed.length === 0) return [];
  const settings = before.filter(({ kind }) => kind === 'setting');
  const lost = settings.filter(({ name }) => !now.some((one) => one.name === name));
  const isDamaged =
    !file?.text ||
    (lost.length > 2 && lost.length > settings.length / 2) ||
    (lost.length > 1 && old?.text?.startsWith(file.text));
  if (old && isDamaged) return [restoreWhole(context, path, old, changed)];
  return [...groupBy(changed, (edit) => nameGroup(edit, changed))].map(([name, group]) => {
    const { guard, clues = [], ...verdict } = judgeGroup(context, group);
    const lineClues = listLineClues(path, edits, group);
    // A file that the service rejects at a garbled line guards nothing, and no value changes.
    const isTypo =
      name === '' &&
      group.every(({ kind }) => kind === 'setting') &&
      mentions(context.error, path) &&
      group.some((one) => one.edit === 'added' && mentions(context.error, one.name));
    const reason = guard ?? (isTypo ? undefined : findGuard(context, group));
    const text = revertEdits(edits, group);
    const keys = [...new Set(group.map(nameEdit))];
    const diff = group.map((edit) => showEdit(context, edit));
    const added = diff.filter((line) => line.startsWith('+'));
    return {
      ...verdict,
      ...{ object: path, what: maskLine(keys.join(', ')), keys, diff, identity: added },
      clues: [...clues, ...lineClues],
      remedy:
        reason || text === undefined || !file
          ? { reason: reason ?? 'it cannot be separated from the other edits of the file' }
          : { steps: [planWrite(path, file, file, text)], needsRestart: true },
    };
  });
}
