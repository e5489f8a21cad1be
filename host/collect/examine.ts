// Examines any systemd service in one further login to each host. It only reads, and needs neither Node nor a recorder there.
import { diagnoseHosts, type ExaminedHost } from '../findings/diagnose.ts';
import type { Finding } from '../findings/finding.ts';
import { ChangesError, keepExpected } from '../model/error.ts';
import { maskLine, quoteText } from '../model/mask.ts';
import type { Survey } from '../model/snapshot.ts';
import { callHost, type Fleet } from '../shell/call.ts';
import { readSections, sectionScript } from '../shell/sections.ts';
import { writeUnitPrelude } from './commands.ts';
import { findGap, type Gap, type Subject } from './gaps.ts';
import { type HostPlan, listCommands, planHost } from './plan.ts';
import { readHost } from './read-host.ts';

export type UnitExamination = {
  /** The likeliest cause first. */
  readonly findings: readonly Finding[];
  /** What could not be checked. */
  readonly gaps: readonly (Gap & { readonly host: string })[];
};

type Visit = { readonly examined?: ExaminedHost; readonly gaps: readonly Gap[] };

const limitSeconds = 4;

const subjects: Readonly<Record<string, Subject>> = {
  program: { what: 'the program' },
  certificate: { what: 'the certificates' },
};

/** `surveys` are those of the hosts that have answered. They say what to look at. */
export async function examineUnit(
  fleet: Fleet,
  surveys: readonly Survey[],
): Promise<UnitExamination> {
  const visits = await Promise.all(
    surveys.map(async (survey) => {
      const plan = planHost(fleet.unit, survey, surveys, fleet.profile !== undefined);
      return { host: survey.host, ...(await visitHost(fleet, plan)) };
    }),
  );
  const hosts = visits.flatMap(({ examined }) => examined ?? []);
  const gaps = visits.flatMap((visit) => visit.gaps.map((gap) => ({ host: visit.host, ...gap })));
  return {
    findings: diagnoseHosts(hosts, Date.now()),
    gaps: [...new Map(gaps.map((gap) => [JSON.stringify(gap), gap])).values()],
  };
}

async function visitHost(fleet: Fleet, plan: HostPlan): Promise<Visit> {
  const commands = listCommands(plan);
  const script = sectionScript(commands, limitSeconds, writeUnitPrelude(fleet.unit));
  // The sections that have ended count even if the time limit ends the others.
  const call = Buffer.from(`${script}\ntrue`).toString('latin1');
  const before = Date.now();
  const answer = await callHost(fleet, plan.host, call).catch(keepExpected);
  if (answer instanceof ChangesError) return { gaps: [{ what: 'the host', why: answer.message }] };
  const sections = readSections(answer);
  const examined = readHost(plan, sections, { before, after: Date.now() });
  if (examined === undefined)
    return {
      gaps: [{ what: 'the host', why: 'systemctl has not reported the state of the service' }],
    };
  const gaps = Object.keys(commands)
    .flatMap((name) => findGap(name, sections, subjects) ?? [])
    .map(({ what, why }) => ({ what, why: quoteText(maskLine(why)) }));
  if (plan.folders.length === 0)
    gaps.push({ what: 'the data', why: 'neither a profile nor the settings name a folder' });
  return { examined, gaps };
}
