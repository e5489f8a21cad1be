// How closely edits of the service's own settings are tied to it, and how its errors would point at them.
import { mentions, type Rating, ties } from '../model/change.ts';
import { findFamily, isReadVariable, parseLimit } from '../model/directives.ts';
import { readProperty } from '../model/snapshot.ts';
import { type Context, isBelow } from './context.ts';
import { type EditGroup, isDirective, listVariables, nameEdit } from './edits.ts';
import { findPaths, reasons } from './guards.ts';
import type { Edit } from './statements.ts';

/** `guard` says why the edits must stay, whatever their names are. */
type EditRating = Rating & { readonly guard?: string | undefined };

/** A limit of at least this share of the host's memory or tasks seldom hurts. */
const amplePercent = 10;
/** Shorter words occur in errors by chance. */
const shortestClue = 4;

// log_level or server.labels, but not backlog
const cosmeticName = /(?<![a-z])(?:log|logging|description|labels?)(?![a-z])/i;
// --pool-size, /srv/db or 10.0.0.1
const quotableValue = /--[\w-]+|\/[\w./-]{4,}|\d+(?:\.\d+){3}/g;

function listValues(group: EditGroup, side: Edit['edit']): readonly string[] {
  return group.filter(({ edit }) => edit === side).map(({ value }) => value);
}

function findLowestLimit(group: EditGroup, side: Edit['edit']): number {
  return Math.min(...listValues(group, side).map(parseLimit));
}

/** Returns whether the directive sets a generous limit, or only names things whose failure systemd ignores. */
function isMild({ now }: Context, name: string, group: EditGroup): boolean {
  const { ample } = findFamily(name);
  const limit = findLowestLimit(group, 'added');
  const isShare =
    name !== 'CPUQuota' && listValues(group, 'added').some((value) => value.endsWith('%'));
  if (ample && (limit >= ample || (isShare && limit >= amplePercent))) return true;
  const isRead = (path: string) => name === 'EnvironmentFile' && now.files.has(path);
  // A leading minus makes systemd ignore a failure, but an environment file that exists is read all the same.
  return group.every(({ value }) => value.startsWith('-') && !isRead(value.slice(1)));
}

/**
 * Returns the usual tie of a directive, raised if it hides a path that the service needs, and lowered if it is mild.
 */
function findDirectiveTie(context: Context, name: string, group: EditGroup): number {
  const family = findFamily(name);
  const needed = name === 'ReadOnlyPaths' ? context.data : context.used;
  const hidesNeededPath =
    family.confines &&
    name !== 'ReadWritePaths' &&
    group
      .flatMap(({ value }) => findPaths(value))
      .some((path) => needed.some((one) => isBelow(one, path)));
  if (hidesNeededPath) return ties.likely;
  return isMild(context, name, group) ? Math.min(family.tie, ties.remote) : family.tie;
}

/** Judges edits of a systemd directive. A limit that was raised can hardly be the cause of trouble. */
function judgeDirective(context: Context, group: EditGroup): EditRating {
  const name = group[0].name.replace(/^Default/, '');
  const family = findFamily(name);
  const isLoosened = findLowestLimit(group, 'added') >= findLowestLimit(group, 'removed');
  if (family.ample && isLoosened) return { tie: ties.remote };
  const paths = group.flatMap(({ value }) => findPaths(value));
  // An error names the service's settings for many reasons, so their paths do not point at a directive.
  const telling = paths.filter(
    (path) => name === 'EnvironmentFile' || !context.config.includes(path),
  );
  const isNamed =
    family.error?.test(context.error) || paths.some((path) => mentions(context.error, path));
  return {
    tie: findDirectiveTie(context, name, group),
    why: 'applied to the service',
    clues: family.tie === ties.none ? [] : [`${name}=`, ...telling, family.error ?? ''],
    isReadAtStart: !family.isLive,
    // A confinement is only lifted if the service's error shows that it fails on it.
    guard: family.confines && !isNamed ? reasons.access : undefined,
  };
}

/** Returns what an error would quote of an edit: its name, and the options, paths and addresses of a new value. */
function listQuotableWords(edit: Edit): readonly string[] {
  const values = edit.edit === 'added' ? (edit.value.match(quotableValue) ?? []) : [];
  if (edit.kind === 'other') return values;
  // A single word without its section is too common.
  const names = /[_-]/.test(edit.name) ? [nameEdit(edit), edit.name] : [nameEdit(edit)];
  return [...names, ...values];
}

/** Returns the option that an error would name for a variable, such as `--pool-size` for DB_POOL_SIZE. */
function nameOption(variable: string): string {
  return variable
    .toLowerCase()
    .replace(/^[^_]*/, '-')
    .replaceAll('_', '-');
}

/** Judges edits of the service's own settings. A variable only counts if something is known to read it. */
function judgeSetting({ unit, settings, now }: Context, group: EditGroup): EditRating {
  const variables = group.flatMap(listVariables);
  const isExpanded = (name: string) => new RegExp(`\\$\\{?${name}\\b`).test(settings);
  const isRead =
    variables.length === 0 ||
    variables.some((name) => isReadVariable(name, unit) || isExpanded(name));
  const words = [...group.flatMap(listQuotableWords), ...(isRead ? variables.map(nameOption) : [])];
  const clues = words.filter((word) => word.length >= shortestClue);
  const isReadAtStart = readProperty(now, 'CanReload') !== 'yes';
  if (!isRead) return { tie: ties.remote, clues, isReadAtStart };
  const isCosmetic = group.every((edit) => cosmeticName.test(nameEdit(edit)));
  const tie = isCosmetic ? ties.possible : ties.applied;
  return { tie, why: 'read by the service', clues, isReadAtStart };
}

export function judgeEdits(context: Context, group: EditGroup): EditRating {
  return isDirective(group[0]) ? judgeDirective(context, group) : judgeSetting(context, group);
}
