// `runbook-doctor`: examines the hosts of any systemd service.
import { beginExamination, type Examination, finishExaminations } from '../collect/examination.ts';
import { examineUnit } from '../collect/examine.ts';
import { listInstances } from '../collect/instances.ts';
import { type HostResults, readBasics, readHosts, type Transcript } from '../collect/transcript.ts';
import { formatList } from '../findings/format.ts';
import { ChangesError } from '../model/error.ts';
import type { Fleet } from '../shell/call.ts';
import type { Run } from '../shell/ssh.ts';
import { requireKnownUnit } from './list.ts';
import { noUnit, type Overview, reachOverview } from './overview.ts';
import { reportService, type ServiceReport } from './service-report.ts';

/** It is told what is known so far, and what the examination is waiting for. */
export type ProgressListener = (line: string) => void;

/** A host that has not answered by then cannot say what its unit stands for. */
const basicsMs = 7_000;

/** Resolves to one report, or for a wrapper to that of each of its instances. */
export async function examineService(
  fleet: Fleet,
  say: ProgressListener,
): Promise<readonly ServiceReport[]> {
  const { unit, hosts } = fleet;
  const begin = (part: Fleet) => part.hosts.map((host) => beginExamination(part, host, 'whole'));
  const examinations = begin(fleet);
  const transcripts = await awaitBasics(unit, hosts, examinations, say);
  const silent = transcripts
    .filter(({ sections }) => !sections.has('unit'))
    .map(({ host }) => host);
  const instances = listInstances(unit, transcripts.map(readBasics)).map((instance) => ({
    ...fleet,
    unit: instance.unit,
    hosts: hosts.filter((host) => instance.hosts.includes(host) || silent.includes(host)),
  }));
  const [own, ...parts] = await Promise.all([
    judgeService(fleet, examinations),
    ...instances.map((instance) => judgeService(instance, begin(instance))),
  ]);
  // Whoever has installed a recorder for the wrapper has given it a health check, which counts.
  const uncovered = hosts.filter((host) => !instances.some((one) => one.hosts.includes(host)));
  const countsItself = own.isRecorded || uncovered.length > 0;
  return [...(countsItself ? [own] : []), ...parts].map(({ report }) => report);
}

async function awaitBasics(
  unit: string,
  hosts: readonly string[],
  examinations: readonly Examination[],
  say: ProgressListener,
): Promise<readonly Transcript[]> {
  const states: string[] = [];
  const pending = new Set(hosts);
  say(`Waiting for ${formatList(hosts)}`);
  const note = (transcript: Transcript): Transcript => {
    const { host, properties } = readBasics(transcript);
    pending.delete(host);
    const state = properties['ActiveState'];
    if (state !== undefined && unit !== noUnit) states.push(`${state} on ${host}`);
    const known = states.length === 0 ? '' : `${unit}.service is ${formatList(states)}. `;
    const awaited = pending.size === 0 ? 'a second of measurement' : formatList([...pending]);
    say(`${known}Waiting for ${awaited}`);
    return transcript;
  };
  return await Promise.all(examinations.map(({ basics }) => basics(basicsMs).then(note)));
}

async function judgeService(fleet: Fleet, examinations: readonly Examination[]) {
  const { unit, hosts } = fleet;
  const results = readHosts(await finishExaminations(examinations));
  requireAnswer(results);
  requireKnownUnit(unit, results.examined);
  const found = await examineUnit(fleet, results.examined);
  return {
    report: reportService({ unit, hosts, ...results, ...found }),
    isRecorded: results.examined.some(({ records }) => records.length > 0),
  };
}

/** A program reads the instances of a wrapper as one service. */
export function joinReports(all: readonly ServiceReport[]): ServiceReport {
  const [first] = all;
  if (first === undefined) throw new Error('An examination has at least one report');
  return {
    ...first,
    hosts: [...new Set(all.flatMap(({ hosts }) => hosts))],
    findings: all.flatMap(({ findings }) => findings),
    notices: all.flatMap(({ notices }) => notices),
    evidence: { ...first.evidence, leads: all.flatMap(({ evidence }) => evidence.leads) },
    gaps: all.flatMap(({ gaps }) => gaps),
    unmeasured: [...new Set(all.flatMap(({ unmeasured }) => unmeasured))],
  };
}

export async function examineHosts(
  hosts: readonly string[],
  run: Run,
  say: ProgressListener,
): Promise<Overview> {
  const examinations = hosts.map((host) => beginExamination({ unit: noUnit, run }, host, 'whole'));
  const [transcripts] = await Promise.all([
    finishExaminations(examinations),
    awaitBasics(noUnit, hosts, examinations, say),
  ]);
  const results = readHosts(transcripts);
  requireAnswer(results);
  return reachOverview(results);
}

/** Throws if no host could be examined. */
export function requireAnswer({ examined, failures }: HostResults): void {
  const [failure] = failures;
  if (examined.length === 0 && failure !== undefined)
    throw new ChangesError(
      'could-not',
      failures.map(({ host, reason }) => `${host}: ${reason}`).join('; '),
      `check that \`ssh ${failure.host} sudo -n systemctl --version\` works`,
    );
}
