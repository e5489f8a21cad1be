// What `runbook-doctor` concludes about a service from the examination of its hosts, and how it prints that. The functions are pure.

import type { HostFailure, HostResults } from '../collect/transcript.ts';
import { listAnswers } from '../evidence/answers.ts';
import { listOwnLines } from '../evidence/errors.ts';
import type { Evidence } from '../evidence/evidence.ts';
import { isFalseAlarm, isIdle } from '../evidence/false-alarms.ts';
import { type Lead, type LeadLabel, type Sign, strengths } from '../evidence/lead.ts';
import type { Names } from '../evidence/own-settings.ts';
import { findHostPrecondition } from '../evidence/preconditions.ts';
import { createScenes, type Scene } from '../evidence/scene.ts';
import {
  describeBestLead,
  formatEvidence,
  listLeadsJson,
  quoteMark,
  screenLines,
} from '../evidence/screen.ts';
import { listSigns } from '../evidence/trouble.ts';
import { weighFindings } from '../evidence/weigh.ts';
import { formatLogWords } from '../evidence/words.ts';
import {
  createFinding,
  type Finding,
  isCritical,
  readDetails,
  setErrorLine,
} from '../findings/finding.ts';
import { formatCommand, formatFinding, formatList } from '../findings/format.ts';
import { groupShared } from '../findings/shared.ts';
import { groupBy, quoteWords } from '../model/change.ts';
import type { Gap } from '../model/gaps.ts';
import { readProperty } from '../model/snapshot.ts';

export type ExaminedService = HostResults & {
  /** Without `.service`. */
  readonly unit: string;
  readonly hosts: readonly string[];
  /** The likeliest cause first. */
  readonly findings: readonly Finding[];
  /** What could not be checked. */
  readonly gaps: readonly (Gap & { readonly host: string })[];
  /** By host, what the names resolve to by which the service calls others. */
  readonly called?: ReadonlyMap<string, Names>;
};

export type ServiceReport = {
  readonly hosts: readonly string[];
  /** The likeliest cause first. */
  readonly findings: readonly Finding<string>[];
  readonly notices: readonly Finding<string>[];
  readonly evidence: Evidence;
  readonly gaps: ExaminedService['gaps'];
  /** The hosts on which the unit is a job that has succeeded, or waits to be started. */
  readonly idle: readonly string[];
  /** The hosts on which nothing has shown that the service does its work. */
  readonly unmeasured: readonly string[];
};

export function reportService(given: ExaminedService): ServiceReport {
  const { unit, hosts, examined, failures } = given;
  const scenes = createScenes({ unit, hosts }, examined);
  const found = given.findings.filter((finding) => !isFalseAlarm(finding, scenes));
  const signs = scenes.flatMap((scene) => weighSigns(scene, found, given.called?.get(scene.host)));
  const rules = { unit, hosts, signs, findPrecondition: findHostPrecondition };
  const { findings, evidence, relapses } = weighFindings(found, examined, rules);
  const problems = findings
    .filter(({ severity }) => severity !== 'notice')
    .map((finding) => pointToLog(adoptLastError(finding, evidence), signs));
  const faults = scenes.flatMap((scene) => reportFault(scene, signs, problems));
  const idle = scenes.filter(isIdle).map(({ host }) => host);
  return {
    hosts,
    findings: [
      ...failures.map(reportUnreached),
      ...problems.filter(isCritical),
      ...faults.filter(isCritical),
      ...relapses.filter((relapse) => !problems.some(({ node }) => node === relapse.node)),
      ...problems.filter((finding) => !isCritical(finding)),
      ...faults.filter((finding) => !isCritical(finding)),
    ],
    notices: findings.filter(({ severity }) => severity === 'notice'),
    evidence: { ...evidence, states: evidence.states.filter(({ host }) => !idle.includes(host)) },
    gaps: given.gaps,
    idle,
    unmeasured: scenes.filter((scene) => !isSeenWorking(scene)).map(({ host }) => host),
  };
}

/** An older answer says nothing about the present. */
const servedSeconds = 5 * 60;

/** It takes a health check that passes, a client that was served lately, or a job's last run. That the unit is active is not enough. */
function isSeenWorking(scene: Scene): boolean {
  const { healthCheck, properties, activity } = scene;
  if (healthCheck?.code === 0) return true;
  if (isIdle(scene))
    return properties['Type'] === 'oneshot' && Boolean(properties['ExecMainExitTimestamp']);
  return listAnswers(listOwnLines(scene)).some(
    (answer) => answer.status < 400 && answer.at > activity.at - servedSeconds,
  );
}

export function chooseExitCode({ findings, unmeasured }: ServiceReport): number {
  if (findings.length > 0) return 1;
  return unmeasured.length > 0 ? 3 : 0;
}

/** These codes say that the service is in trouble, but not why. */
const vagueCodes: readonly string[] = ['cause-unknown', 'service-crashing', 'node-not-answering'];
const roomCodes: readonly string[] = ['disk-full', 'disk-filling-up', 'inodes-exhausted'];

const logIn = (host: string) => ({ login: quoteWords('ssh', host) });

/** Returns the signs of a host, without those that the findings have already explained. */
function weighSigns(
  scene: Scene,
  findings: readonly Finding[],
  names: Names = {},
): readonly Sign[] {
  const own = findings.filter(({ node }) => node === scene.host);
  const lacksRoom = own.some(({ code }) => roomCodes.includes(code));
  const signs = listSigns(scene, names).filter(
    ({ lead }) => !(lacksRoom && lead.subject === 'space'),
  );
  if (own.some(isCritical) || !findings.some(isCritical)) return signs;
  // While another host is down, what this one logs is most likely about that.
  return signs.map(({ lead, fault }) =>
    lead.subject === 'log'
      ? { lead: { ...lead, strength: strengths.faint } }
      : { lead, ...(fault && { fault }) },
  );
}

/** The finding quotes the same error as the evidence above it, and points to the log that has it. */
function adoptLastError(finding: Finding<string>, { states, unit }: Evidence): Finding<string> {
  const state = states.find(({ host }) => host === finding.node);
  const isVague = vagueCodes.includes(finding.code);
  if (state?.lastError === undefined || !(isVague || readDetails(finding).errorLine))
    return finding;
  const adopted = setErrorLine(finding, `Last error: ${state.lastError}`);
  if (!isVague || state.logFile === undefined) return adopted;
  const command = formatCommand(logIn(state.host), ...formatLogWords(state.logFile, unit));
  return { ...adopted, command };
}

/** A failed health check is best looked up in the log that has the errors. */
function pointToLog(finding: Finding<string>, signs: readonly Sign[]): Finding<string> {
  const { code, node } = finding;
  if (code !== 'node-not-answering' || node === null) return finding;
  const logged = signs.find(({ lead, fault }) => lead.hosts.includes(node) && fault?.error)?.fault;
  return logged ? { ...finding, command: formatCommand(logIn(node), ...logged.command) } : finding;
}

/** Reports the gravest fault of a service that runs, unless another finding already says as much. */
function reportFault(
  { host, now, ownUnit }: Scene,
  signs: readonly Sign[],
  problems: readonly Finding<string>[],
): readonly Finding<string>[] {
  const own = problems.filter(({ node }) => node === host);
  if (readProperty(now, 'ActiveState') !== 'active' || own.some(isCritical)) return [];
  const faults = signs
    .filter(({ lead }) => lead.hosts.includes(host))
    .flatMap(({ fault }) => fault ?? []);
  const fault = faults.find(({ severity }) => severity === 'critical') ?? faults[0];
  if (fault === undefined) return [];
  const content = {
    evidence: [`${ownUnit} is running, but ${fault.what}`],
    command: formatCommand(logIn(host), ...fault.command),
  };
  return [createFinding('cause-unknown', fault.severity, { id: host }, content)];
}

export function reportUnreached({ host, reason }: HostFailure): Finding<string> {
  return createFinding(
    'host-unreachable',
    'critical',
    { id: host },
    {
      evidence: [`The login has failed: ${reason}`],
      command: `ssh ${host} sudo -n true`,
    },
  );
}

export function formatServiceReport(report: ServiceReport, isWhole: boolean): string {
  const { findings, notices, evidence } = report;
  const groups = groupShared(isWhole ? [...findings, ...notices] : findings);
  const paragraphs = (isWhole ? groups : groups.slice(0, 1)).map(([first, ...others]) => {
    const isQuoted = evidence.states.some(
      ({ host, lastError }) => host === first.node && lastError,
    );
    const [head = '', ...body] = formatFinding(isQuoted ? setErrorLine(first, undefined) : first);
    const hosts = others.flatMap(({ node }) => node ?? []);
    const shared = hosts.length === 0 ? [] : [`  The same is true of ${formatList(hosts)}`];
    return [head, ...shared, ...body].join('\n');
  });
  const summary = summarize(report, isWhole ? [] : groups.slice(1).flat());
  const conclusion = [...paragraphs, summary.join('\n')].join('\n\n');
  const room = screenLines - conclusion.split('\n').length - 1;
  const shown = isWhole
    ? formatEvidence(evidence)
    : formatEvidence(findings.length > 0 ? evidence : keepNotable(evidence), room);
  return shown.length === 0 ? conclusion : `${shown.join('\n')}\n\n${conclusion}`;
}

/** What the service logs, and what stands in its way, is worth a look even if it proves no fault. */
const notableLabels: readonly LeadLabel[] = ['Its log', 'Filter', 'Denied', 'Disk', 'Failed'];

/** Without a finding, failures that are over and leads that merely could matter would only worry the reader. */
function keepNotable(evidence: Evidence): Evidence {
  const isNotable = ({ strength, label, subject }: Lead) =>
    strength >= (notableLabels.includes(label) ? strengths.possible : strengths.tied) ||
    (label === 'Client' && subject === 'log');
  return { ...evidence, states: [], leads: evidence.leads.filter(isNotable) };
}

function summarize(report: ServiceReport, hidden: readonly Finding<string>[]): readonly string[] {
  const { findings, evidence, gaps } = report;
  const lines: string[] = [];
  for (const same of groupBy(gaps, ({ what, why }) => `${what} ${why}`).values()) {
    const [{ what, why }] = same;
    lines.push(`Not checked: ${what} of ${formatList(same.map(({ host }) => host))} (${why})`);
  }
  const others = hidden.map(({ code, node }) => `${nameCode(code)} on ${node}`);
  if (others.length > 0)
    lines.push(`Also found, and shown by --all ${quoteMark} ${formatList(others)}`);
  const [first] = findings;
  if (first === undefined) return [...lines, ...describeCalm(report)];
  if (isOpen(first, evidence)) lines.push(describeBestLead(evidence));
  // The last line counts the findings, by which a page knows that the examination is complete.
  const count = findings.length === 1 ? '1 finding' : `${findings.length} findings`;
  return [...lines, `${count} on ${formatList(findings.flatMap(({ node }) => node ?? []))}`];
}

/** Returns whether a finding leaves the cause open. A service may be stopped because something keeps it from starting. */
function isOpen({ code, object }: Finding<string>, { leads: [best] }: Evidence): boolean {
  if (code === 'service-stopped' || code === 'start-blocked')
    return best?.label === 'Failed' && best.strength >= strengths.direct;
  return object === undefined && vagueCodes.includes(code);
}

/** A code loses its hyphens, because scripts search the output for the one code of the first finding. */
function nameCode(code: string): string {
  return code.replace(/^node-/, '').replaceAll('-', ' ');
}

/** Pages take `No finding` for an all-clear, so without a measurement these words must not appear. */
function describeCalm({
  hosts,
  idle,
  unmeasured,
  evidence: { unit },
}: ServiceReport): readonly string[] {
  const running = hosts.filter((host) => !idle.includes(host));
  const clauses: string[] = [];
  if (running.length > 0) clauses.push(`is running on ${formatList(running)}`);
  if (idle.length > 0)
    clauses.push(`has not failed, and waits for its next run on ${formatList(idle)}`);
  const state = `${unit} ${clauses.join(', and ')}`;
  if (unmeasured.length === 0) return [`No finding: ${state}`];
  return [
    `Could not measure: ${state}, but no log or health check shows it at work on ${formatList(unmeasured)}`,
    '  Try it as its clients do. `runbook-changes install --healthy COMMAND` gives it a health check',
  ];
}

export function formatServiceReportJson(report: ServiceReport): object {
  const { hosts, findings, notices, evidence, gaps, unmeasured } = report;
  const unrecorded = evidence.states
    .filter(({ host }) => !evidence.recorded.includes(host))
    .map(({ host }) => ({
      host,
      what: 'the last healthy state',
      why: '`runbook-changes install` records it',
    }));
  return {
    ok: chooseExitCode(report) === 0,
    nodes: hosts,
    findings,
    notices,
    leads: listLeadsJson(evidence.leads),
    not_measured: unmeasured,
    not_checked: [...gaps, ...unrecorded].map(({ host, what, why }) => ({ node: host, what, why })),
  };
}
