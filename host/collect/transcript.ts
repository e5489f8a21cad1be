// The one parser: from what a host has printed in its examination to the model of the host. The functions are pure.
import { readActivity } from '../model/activity.ts';
import type { ErrorKind } from '../model/error.ts';
import { listGaps, type Topics } from '../model/gaps.ts';
import type { Host, HostBasics } from '../model/host.ts';
import { readJournalLine } from '../model/journal.ts';
import { maskLine, quoteText } from '../model/mask.ts';
import { readHostNetwork } from '../model/network.ts';
import { linesOf, type Sections } from '../model/sections.ts';
import { fromBytes, readParts, readRecords, readSnapshot } from '../model/snapshot.ts';
import { readStorage } from '../model/storage.ts';
import { readProperties, readUnit } from '../model/unit.ts';

/** The answers of a host as they have come. A recording keeps these, and nothing that was made of them. */
export type Transcript = {
  readonly host: string;
  readonly sections: Sections;
  /** The operator's time before the login, and when the host had read its clock. */
  readonly between: readonly [asked: number, answered: number];
  /** `late`: the login was still going on. `said` is the last line of its errors. */
  readonly ending:
    | { readonly kind: 'late' | 'unsupported' }
    | { readonly kind: 'ended'; readonly said: string };
};

/** Why a host could not be examined. `unsupported`: it has no systemd of its own. */
export type HostFailure = {
  readonly host: string;
  readonly kind: ErrorKind;
  readonly reason: string;
};

export type HostResults = {
  readonly examined: readonly Host[];
  readonly failures: readonly HostFailure[];
};

const basicTopics: Topics = {
  log: { what: 'the log' },
  exits: { what: 'the log' },
  addresses: { what: 'the addresses' },
  sockets: { what: 'the ports' },
  nftables: { what: 'the packet filter' },
  iptables: { what: 'the packet filter' },
  mounts: { what: 'the mounts' },
};

const incomplete = 'its answer is incomplete';

/** Reads what a host reports first. The examination may still be going on. */
export function readBasics({
  host,
  sections,
  between: [asked, answered],
}: Omit<Transcript, 'ending'>): HostBasics {
  const now = Math.round(1_000 * Number(linesOf(sections, 'clock')[0]));
  return {
    host,
    clock: Number.isNaN(now) ? undefined : { now, offset: [now - answered, now - asked] },
    isRoot: linesOf(sections, 'user')[0] === '0',
    properties: readProperties(sections),
    unit: readUnit(sections),
    log: linesOf(sections, 'log').flatMap(readJournalLine),
    failureLog: linesOf(sections, 'exits').flatMap(readJournalLine),
    network: readHostNetwork(sections),
    storage: readStorage(sections),
    gaps: listGaps(sections, Object.keys(basicTopics), basicTopics),
  };
}

/** Reads an examination of this depth that has ended. An answer that was cut off is a failure. */
export function readHost(transcript: Transcript, depth: 'survey' | 'whole'): Host | HostFailure {
  const { host, sections } = transcript;
  const parts = readParts(linesOf(sections, 'survey'));
  if (!parts.has('end')) return explainFailure(transcript);
  const basics = readBasics(transcript);
  const now = readSnapshot(parts, 'now');
  const activityLines = (parts.get('activity') ?? []).map(fromBytes);
  const activity = readActivity(activityLines, sections, basics.storage);
  if (now === undefined || (depth === 'whole' && Number.isNaN(activity.at)))
    return { host, kind: 'could-not', reason: incomplete };
  const [code = ''] = linesOf(sections, 'health');
  const check = sections.get('health-check');
  return {
    ...basics,
    isHealthy: code === '0',
    healthCheck: check && {
      code: Number(code),
      lines: check.lines.map((line) => line.replaceAll('\t', ' ')),
    },
    now,
    records: readRecords(parts),
    activity,
  };
}

export function readHosts(transcripts: readonly Transcript[]): HostResults {
  const results = transcripts.map((transcript) => readHost(transcript, 'whole'));
  return {
    examined: results.filter((one) => 'now' in one),
    failures: results.filter((one) => 'reason' in one),
  };
}

/** Returns why a transcript has no whole survey. */
function explainFailure({ host, sections, ending }: Transcript): HostFailure {
  if (ending.kind === 'unsupported' || sections.get('unit')?.lines.length === 0)
    return { host, kind: 'unsupported', reason: 'it has no systemd of its own' };
  const report = (reason: string) => ({ host, kind: 'could-not', reason }) as const;
  const survey = sections.get('survey');
  if (survey?.code === 1) return report(`its answer is damaged; ${survey.lines.join('')}`);
  if (ending.kind !== 'ended') return report('timed out');
  return report(quoteText(maskLine(ending.said)) || incomplete);
}
