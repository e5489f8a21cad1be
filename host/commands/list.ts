// `list`: what changed on the hosts since the service last worked.
import type { Subject } from '../compare/context.ts';
import { chooseNext, type Entry, rankChanges, type Veto } from '../compare/rank.ts';
import { ChangesError, keepExpected } from '../model/error.ts';
import { listErrors, listPastReverts, pickLastError } from '../model/logs.ts';
import { maskLine, quoteBytes } from '../model/mask.ts';
import { isHealthy, readProperty, type Survey } from '../model/snapshot.ts';
import { type Fleet, surveyHost } from '../shell/call.ts';
import { formatChange, formatTime, type Report, showChange } from './report.ts';

export type Inquiry = Fleet &
  Subject & {
    /** Only the changes of this host. The others still serve as evidence. */
    readonly node?: string | undefined;
    /** For a chat message: only the likeliest changes, and what weakens the answer. */
    readonly isBrief?: boolean;
    readonly findVeto?: (surveys: readonly Survey[]) => Promise<Veto>;
  };

type Examination = {
  readonly surveys: readonly Survey[];
  readonly failures: readonly ChangesError[];
  readonly entries: readonly Entry[];
};

const mostEntries = 10;

export async function examineHosts(inquiry: Inquiry): Promise<Examination> {
  const { node, unit } = inquiry;
  const hosts = [...new Set([node ?? [], inquiry.hosts].flat())];
  const answers = await Promise.all(
    hosts.map((host) => surveyHost(inquiry, host).catch(keepExpected)),
  );
  const surveys = answers.filter((one) => 'now' in one);
  const failures = answers.filter((one) => one instanceof ChangesError);
  const [first] = answers;
  if (
    first instanceof ChangesError &&
    first.kind !== 'unsupported' &&
    (node || surveys.length === 0)
  )
    throw first;
  if (
    !inquiry.profile &&
    surveys.length > 0 &&
    surveys.every(
      ({ now, records }) => records.length === 0 && readProperty(now, 'LoadState') === 'not-found',
    )
  )
    throw new ChangesError(
      'usage',
      `No host has ${unit}.service, or a record of it`,
      'check the name after --unit',
    );
  const entries = rankChanges(inquiry, surveys, await inquiry.findVeto?.(surveys)).flatMap(
    (entry): Entry[] => {
      const own = entry.findings.find(({ host }) => host === node);
      return node === undefined ? [entry] : own ? [{ ...entry, findings: [own] }] : [];
    },
  );
  return { surveys: surveys.filter(({ host }) => host === (node ?? host)), failures, entries };
}

function showHost({ host, now, records }: Survey) {
  const error = isHealthy(now) ? undefined : pickLastError(listErrors(now));
  return {
    host,
    healthy: isHealthy(now),
    last_record: formatTime(records[0]?.at),
    last_error: error === undefined ? null : quoteBytes(maskLine(error)),
    truncated: readProperty(now, 'Truncated') === 'yes',
    taken_back: listPastReverts(now)
      .filter(({ at }) => at > now.at - 86_400)
      .map(({ id, object, at, who, isUndone }) => ({
        id,
        object,
        at: formatTime(at),
        who: quoteBytes(who),
        undone: isUndone,
      })),
  };
}

function formatHost({
  host,
  healthy,
  last_record,
  last_error,
  truncated,
  taken_back,
}: ReturnType<typeof showHost>): readonly string[] {
  const basis = last_record
    ? `last record ${last_record}`
    : 'no record, so this answer is weaker: it comes from file times, the package log and a healthy peer, if any';
  return [
    `${host}: ${healthy ? 'passes' : 'fails'} its health check; ${basis}`,
    ...(last_error ? [`    last error: ${last_error}`] : []),
    ...(truncated
      ? ['    it has too many files: new and deleted ones of other programs are left out']
      : []),
    ...taken_back.map(
      ({ id, object, at, who, undone }) =>
        `    ${undone ? 'tried, and restored' : 'taken back'} at ${at} by ${who}: ${id} ${object}`,
    ),
  ];
}

function formatBrief(
  entries: readonly Entry[],
  hosts: readonly ReturnType<typeof showHost>[],
  notChecked: readonly string[],
): readonly string[] {
  const { worthTrying, askAbout } = chooseNext(entries);
  const tied = entries.filter(
    (entry, at) =>
      worthTrying.includes(entry) || (at === 0 && worthTrying.length > 0) || entry === askAbout,
  );
  const shown = (tied.length > 0 ? tied : entries).slice(0, 2).map(showChange);
  const unrecorded = hosts.filter(({ last_record }) => !last_record).map(({ host }) => host);
  const none = entries.length > 0 ? 'No evidence ties these to the trouble:' : 'No change found';
  return [
    ...(tied.length === 0 && hosts.length > 0 ? [none] : []),
    ...shown.flatMap((change, at) =>
      formatChange({
        ...change,
        id: '',
        evidence: [],
        objection: null,
        command: null,
        diff: change.diff.length > 3 ? [...change.diff.slice(0, 2), '…'] : change.diff,
      })
        .slice(0, at === 0 && tied.length > 0 ? undefined : 1)
        .map((line) => line.slice(2)),
    ),
    ...(entries.length > shown.length
      ? [`${entries.length - shown.length} more, less likely`]
      : []),
    ...(unrecorded.length > 0
      ? [`no record on ${unrecorded.join(' ')}, so this answer is weaker`]
      : []),
    ...notChecked.map((message) => `not checked: ${message}`),
  ];
}

export async function listChanges(inquiry: Inquiry): Promise<Report> {
  const { surveys, failures, entries } = await examineHosts(inquiry);
  const { worthTrying, askAbout } = chooseNext(entries);
  const hosts = surveys.map(showHost);
  const ids = worthTrying.map(({ findings }) => findings[0].id);
  const asked = askAbout && showChange(askAbout);
  const shown = entries.filter(
    (entry, at) => at < mostEntries || entry === askAbout || worthTrying.includes(entry),
  );
  const question =
    asked &&
    `Ask the owner: ${asked.object} on ${asked.hosts.join(' ')} (${asked.what}; ${asked.objection})`;
  const notChecked = failures.map(({ message }) => message);
  return {
    json: {
      hosts,
      not_checked: notChecked,
      changes: entries.map(showChange),
      worth_trying: ids,
      ask_the_owner: asked?.id ?? null,
    },
    lines: inquiry.isBrief
      ? formatBrief(entries, hosts, notChecked)
      : [
          ...hosts.flatMap(formatHost),
          ...notChecked.map((message) => `not checked: ${message}`),
          ...shown.flatMap((entry) => ['', ...formatChange(showChange(entry))]),
          '',
          ...(entries.length > shown.length
            ? [`${entries.length - shown.length} more, less likely; --json lists all`]
            : []),
          ids.length > 0 ? `Worth trying: ${ids.join(' ')}` : (question ?? 'Nothing to try'),
        ],
  };
}
