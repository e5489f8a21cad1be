// From what a host has printed in its examination to the one model that findings, leads and changes read. The functions are pure.

import type { Offset } from '../findings/facts.ts';
import { type Activity, type Inspection, parseActivity } from '../model/activity.ts';
import { ChangesError, type ErrorKind } from '../model/error.ts';
import { maskLine, quoteText } from '../model/mask.ts';
import { linesOf, type Sections } from '../model/sections.ts';
import { parseSurvey, type Survey } from '../model/snapshot.ts';
import { listStorageLines } from './read-storage.ts';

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

export type Inspected = {
  readonly inspections: readonly Inspection[];
  /** The hosts that could not be inspected. `unsupported`: the host has no systemd of its own. */
  readonly failures: readonly {
    readonly host: string;
    readonly kind: ErrorKind;
    readonly reason: string;
  }[];
};

/** Returns the host's time in Unix milliseconds, and how far that can be from the operator's. */
export function readClock({ sections, between: [asked, answered] }: Transcript) {
  const now = Math.round(1_000 * Number(linesOf(sections, 'clock')[0]));
  const offset: Offset = [now - answered, now - asked];
  return Number.isNaN(now) ? undefined : { now, offset };
}

/** Returns why the transcript has no survey, if it has none. */
function findFailure({
  host,
  sections,
  ending,
}: Transcript): Inspected['failures'][number] | undefined {
  const survey = sections.get('survey');
  if (survey?.code === 0 && survey.lines.includes('part\tend')) return undefined;
  if (ending.kind === 'unsupported' || sections.get('unit')?.lines.length === 0)
    return { host, kind: 'unsupported', reason: 'it has no systemd of its own' };
  const report = (reason: string) => ({ host, kind: 'could-not', reason }) as const;
  if (survey?.code === 1) return report(`its answer is damaged; ${survey.lines.join('')}`);
  if (ending.kind !== 'ended') return report('timed out');
  return report(quoteText(maskLine(ending.said)) || 'its answer is incomplete');
}

const toBytes = (text: string): string => Buffer.from(text).toString('latin1');
const fromBytes = (bytes: string): string => Buffer.from(bytes, 'latin1').toString();

/** The log and the health check are collected once, for the findings and for the survey. Throws if there is no survey. */
export function readSurvey(transcript: Transcript): Survey {
  const { host, sections } = transcript;
  const failure = findFailure(transcript);
  if (failure !== undefined) {
    const hint = `check that \`ssh ${host} sudo -n true\` works, fix the cause, and run the same command again`;
    const { kind, reason } = failure;
    throw new ChangesError(kind, `${host}: ${reason}`, kind === 'could-not' ? hint : undefined);
  }
  const lines = linesOf(sections, 'survey');
  return parseSurvey(
    host,
    [
      ...lines.slice(0, lines.indexOf('part\tactivity')),
      'part\tnow',
      ...linesOf(sections, 'log').map((line) => `log\t${toBytes(line)}`),
      ...(linesOf(sections, 'health')[0] === '0' ? ['run\tHealthy=yes'] : []),
      'part\tend',
    ].join('\n'),
  );
}

function readActivity({ sections }: Transcript): Activity | undefined {
  const survey = linesOf(sections, 'survey');
  const [code = ''] = linesOf(sections, 'health');
  const check = sections.get('health-check');
  const lines = [
    fromBytes(survey.slice(survey.indexOf('part\tactivity')).join('\n')),
    ...linesOf(sections, 'sockets'),
    ...linesOf(sections, 'counters'),
    ...listStorageLines(sections),
    ...linesOf(sections, 'silent-shares').map((top) => `silent\t${top}`),
    ...(check ? [`health\t${code}`, ...check.lines.map((line) => `checked\t${line}`)] : []),
    ...['counters', 'volumes', 'sockets']
      .filter((name) => sections.get(name)?.code !== 0)
      .map((name) => `unmeasured\t${name}`),
  ];
  return parseActivity(lines.join('\n'));
}

export function readInspections(transcripts: readonly Transcript[]): Inspected {
  const inspections: Inspection[] = [];
  const failures: Inspected['failures'][number][] = [];
  for (const transcript of transcripts) {
    const { host } = transcript;
    const failure = findFailure(transcript);
    const activity = failure ? undefined : readActivity(transcript);
    if (activity !== undefined) inspections.push({ ...readSurvey(transcript), activity });
    else failures.push(failure ?? { host, kind: 'could-not', reason: 'its answer is incomplete' });
  }
  return { inspections, failures };
}
