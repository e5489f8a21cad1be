// What can be said of settings that were edited today on a host without a record. Their earlier text is not known.
import { posix } from 'node:path';
import { listCodeLines } from '../compare/context.ts';
import { findPaths } from '../compare/guards.ts';
import type { TracedChange } from '../compare/trace.ts';
import { mentions } from '../model/change.ts';
import { isSecretPath, maskLine, quoteBytes } from '../model/mask.ts';
import { rateLine } from '../model/messages.ts';
import { daySeconds, readProperty } from '../model/snapshot.ts';
import { findLastLoad } from './errors.ts';
import { strengths } from './lead.ts';
import type { Scene } from './scene.ts';

/** The service's first start may have made its own files for this long. */
const firstStartSeconds = 5;
/** Errors that an edit causes begin within this time of the start or reload that reads it. */
const effectSeconds = 60;
/** A shorter word, such as `on` or `80`, stands in an error by chance. */
const distinctLength = 5;
const linesMax = 3;

/** Returns a time at which the service had already run. */
function findEarlyRun({ activity }: Scene): number {
  const first = activity.service.log.find(({ file }) => file === undefined);
  return (first?.at ?? Infinity) + firstStartSeconds;
}

export function isFreshEdit(change: TracedChange, scene: Scene): boolean {
  const { since, at = 0, path = '', diff } = change;
  const isFresh = at > findEarlyRun(scene) && at > scene.now.at - daySeconds;
  return since === undefined && diff.length === 0 && isFresh && scene.context.config.includes(path);
}

const isRunning = ({ now }: Scene): boolean => readProperty(now, 'ActiveState') === 'active';

export function rateFreshEdit(change: TracedChange, scene: Scene): number {
  const { activity, context } = scene;
  const loadedAt = findLastLoad(scene);
  const firstErrors = isRunning(scene)
    ? activity.service.log
        .filter(({ at }) => at >= Math.floor(loadedAt) && at < loadedAt + effectSeconds)
        .filter(({ text }) => rateLine(text) === 'error')
        .map(({ text }) => text)
    : [context.error];
  const isNamed = [context.error, firstErrors.join('\n')].every(
    (error) => listNamedLines(change, scene, error).length > 0,
  );
  return isNamed ? strengths.fitting : strengths.tied;
}

function readText({ path = '' }: TracedChange, { now }: Scene): string {
  return isSecretPath(path) ? '' : (now.files.get(path)?.text ?? '');
}

/** Returns the line whose number an error gives, or else those whose setting, path or address it names. */
function listNamedLines(change: TracedChange, scene: Scene, error: string): readonly string[] {
  const text = readText(change, scene);
  const name = RegExp.escape(posix.basename(change.path ?? ''));
  // `db.conf:12`, `"db.conf", line 12` or `line 12 of /etc/db.conf`
  const place = new RegExp(
    String.raw`${name}["']?(?::|,? (?:at |on )?line )(\d+)|line (\d+) of \S*${name}`,
  );
  const [, after, before] = place.exec(error) ?? [];
  const number = after ?? before;
  if (number !== undefined) return listCodeLines(text.split('\n')[Number(number) - 1]);
  // A service that starts recites many of its settings, so only its errors count.
  const errors = error.split('\n').filter((line) => rateLine(line) === 'error');
  const isNamed = (word: string) =>
    word.length >= distinctLength && /[_/.]/.test(word) && mentions(errors.join('\n'), word);
  return listCodeLines(text).filter((line) => line.split(/[\s=;"']+/).some(isNamed));
}

/** Returns the lines that name a path which was not there when the service ran earlier. Those below /run are new at each start. */
function listLinesWithNewPaths(change: TracedChange, scene: Scene): readonly string[] {
  const isNew = (path: string) =>
    !/^(?:\/var)?\/(?:run|log|tmp)\//.test(path) &&
    (scene.activity.service.paths[path]?.createdAt ?? 0) > findEarlyRun(scene);
  return listCodeLines(readText(change, scene)).filter((line) => findPaths(line).some(isNew));
}

/** Returns the lines that are likeliest to be the edit. */
export function listTellingLines(change: TracedChange, scene: Scene): readonly string[] {
  const named = listNamedLines(change, scene, scene.context.error);
  const lines = named.length > 0 || isRunning(scene) ? named : listLinesWithNewPaths(change, scene);
  return lines.length > linesMax
    ? []
    : lines.map((line) => `It has: ${quoteBytes(maskLine(line))}`);
}
