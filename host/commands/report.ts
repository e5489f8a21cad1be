// What is printed of a change. Plans hold the contents of files, so text and JSON are both made from this.
import { canRevert, type Entry } from '../compare/rank.ts';
import type { Finding } from '../compare/trace.ts';
import { quoteWords } from '../model/change.ts';
import { quoteBytes } from '../model/mask.ts';

export type Report = { readonly lines: readonly string[]; readonly json: unknown };

export type ShownChange = Readonly<
  Record<'id' | 'object' | 'what', string> &
    Record<'hosts' | 'diff' | 'evidence', readonly string[]> &
    Record<'changed_at' | 'after' | 'who' | 'owner' | 'objection' | 'command', string | null>
>;

const mostDiffLines = 8;

export function formatTime(seconds: number | undefined): string | null {
  return seconds ? new Date(seconds * 1_000).toISOString().replace(/\.\d+/, '') : null;
}

/** One word that is safe in a shell, whatever a file is called. */
export function formatObject(object: string): string {
  return quoteBytes(
    object.replace(
      object.startsWith('/') ? /[^\w/.@+-]/g : /[^\w/.:@+-]/g,
      (byte) => `%${byte.charCodeAt(0).toString(16).padStart(2, '0')}`,
    ),
  );
}

function findCommand({ remedy, object, savedIn = [] }: Finding): string | undefined {
  const path = [object, ...savedIn].find((one) => /^\/.*[^/]$/.test(one));
  return 'steps' in remedy ? undefined : (remedy.command ?? (path && quoteWords('sudoedit', path)));
}

export function showChange({
  findings,
  evidence,
}: Pick<Entry, 'findings' | 'evidence'>): ShownChange {
  const [first] = findings;
  const quote = (text: string | undefined) => (text === undefined ? null : quoteBytes(text));
  const objection =
    'reason' in first.remedy
      ? first.remedy.reason
      : 'it was taken back before, and something has made it again';
  return {
    id: first.id,
    object: formatObject(first.object),
    what: quoteBytes(first.what),
    hosts: findings.map(({ host }) => host),
    changed_at: formatTime(first.at),
    after: formatTime(first.since),
    who: quote(first.who),
    owner: quote(first.owner),
    diff: first.diff.map(quoteBytes),
    evidence,
    objection: canRevert(first) ? null : quote(objection),
    command: quote(findCommand(first)),
  };
}

export function formatChange(change: ShownChange): readonly string[] {
  const {
    id,
    object,
    what,
    hosts,
    changed_at,
    after,
    who,
    owner,
    diff,
    evidence,
    objection,
    command,
  } = change;
  const details = [
    `when: ${changed_at ?? (after ? `after ${after}` : 'unknown')}${who ? `, by ${who}` : ''}`,
    ...diff.slice(0, mostDiffLines),
    diff.length > mostDiffLines && `… ${diff.length - mostDiffLines} more lines`,
    evidence.length > 0 && `evidence: ${evidence.join('; ')}`,
    objection && `left to ${owner ?? 'its owner'}: ${objection}`,
    command && `command: ${command}`,
  ];
  return [
    `${id}  ${object} on ${hosts.join(' ')}: ${what}`,
    ...details.filter(Boolean).map((line) => `    ${line}`),
  ];
}
