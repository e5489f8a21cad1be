// Leads from what has changed since the service last worked, each with whoever made the change.
import { showChange } from '../commands/report.ts';
import type { Entry } from '../compare/rank.ts';
import type { TracedChange } from '../compare/trace.ts';
import { mentions } from '../model/change.ts';
import { quoteText, secretMarker } from '../model/mask.ts';
import { type Lead, strengths } from './lead.ts';
import type { Scene } from './scene.ts';
import { formatClock } from './words.ts';

/** A program logs a change at most this long before or after it has made it. */
const loggedWithinSeconds = 3;

export function listChangeLeads(
  entries: readonly Entry[],
  scenes: readonly Scene[],
): readonly Lead[] {
  return (
    entries
      // That only the sick hosts have a change does not connect it to the service.
      .filter(
        ({ score, findings }) =>
          Math.min(score, findings[0].score) >= strengths.faint || isOtherUnit(findings[0]),
      )
      .flatMap((entry) => {
        const [change] = entry.findings;
        const scene = scenes.find(({ host }) => host === change.host);
        return scene === undefined ? [] : [describeEntry(entry, scene)];
      })
  );
}

/** Units are seldom added or stopped, and a new one can take anything from its neighbors without naming them. */
function isOtherUnit({ subject, unit, path }: TracedChange): boolean {
  return subject === 'other-unit' && unit !== undefined && path === undefined;
}

function rateEntry({ findings: [change], score }: Entry, { ownUnit }: Scene): number {
  if (isOtherUnit(change)) return Math.max(score, strengths.possible);
  // The heading already has the state of the service, so this only adds something if it says who has changed it.
  const isBareState =
    change.unit === ownUnit && change.diff.length === 0 && change.who === undefined;
  return isBareState ? Math.min(score, strengths.possible) : score;
}

function describeEntry(entry: Entry, scene: Scene): Lead {
  const [change] = entry.findings;
  const { object, what, hosts, diff, who, owner } = showChange(entry);
  const name = object.replace(/^unit:/, '');
  const time = change.at === undefined ? '' : `${formatClock(change.at, scene.now.at)} `;
  const author = findLoggedAuthor(change, scene) ?? who;
  const notes = [
    author === null ? '' : `, by ${author}`.replace('by perhaps', 'perhaps by'),
    owner === null ? '' : ` (owner: ${owner})`,
    change.savedIn?.[0] === undefined || name.includes('.service')
      ? ''
      : `, saved in ${quoteText(change.savedIn[0])}`,
  ];
  return {
    hosts,
    label: 'Changed',
    object: name,
    text: `${time}${name}: ${what}${notes.join('')}`,
    details: putNewFirst(change.subject === 'other-file' ? diff.filter(isReadable) : diff),
    strength: rateEntry(entry, scene),
    subject: change.subject,
    isChange: true,
    isNamedInError: change.isNamedInError,
  };
}

/** Of another program's file, much is masked. A line with several gaps says nothing any more. */
function isReadable(line: string): boolean {
  return line.split(secretMarker).length <= 2;
}

const pairLinesMax = 4;

/** A long diff is cut, and what is there now says more than what was there before. */
function putNewFirst(diff: readonly string[]): readonly string[] {
  if (diff.length <= pairLinesMax) return diff;
  const added = diff.filter((line) => line.startsWith('+'));
  return [...added, ...diff.filter((line) => !added.includes(line))];
}

/** Returns the program that has logged the file's name when it changed, or the unit that was run just then. */
function findLoggedAuthor({ at, object }: TracedChange, scene: Scene): string | undefined {
  if (at === undefined) return undefined;
  const { journal } = scene.activity;
  const naming = journal.find(
    (entry) => Math.abs(entry.at - at) <= loggedWithinSeconds && mentions(entry.text, object),
  );
  if (naming !== undefined && naming.source !== 'systemd') return quoteText(naming.source);
  const reports = journal.filter(
    ({ source, unit }) => source === 'systemd' && unit !== scene.ownUnit,
  );
  const run = reports.findLast(({ unit, text, at: begun }) => {
    if (begun > at || !text.startsWith('Starting ')) return false;
    const end = reports.find((later) => later.unit === unit && later.at > begun);
    return end !== undefined && end.at >= at && !end.text.startsWith('Started ');
  });
  return run && `a run of ${quoteText(run.unit)}`;
}
