// Asks the hosts of any systemd service what the findings still need, and finds those. Nothing here connects to the service.

import type { Names } from '../evidence/own-settings.ts';
import { diagnoseAnyService } from '../findings/any-service.ts';
import type { Finding } from '../findings/finding.ts';
import type { Gap, Topics } from '../model/gaps.ts';
import type { Host } from '../model/host.ts';
import { maskLine, quoteText } from '../model/mask.ts';
import type { Fleet } from '../shell/call.ts';
import { writeProbesPrelude } from '../shell/script.ts';
import { listCalledNames } from './called-names.ts';
import { listNameCommands } from './commands.ts';
import { askQuestions } from './examination.ts';
import { judgeLinks } from './links.ts';
import { listCommands, planHost } from './plan.ts';
import { readNames } from './read-network.ts';
import { viewHost } from './view-host.ts';

export type UnitExamination = {
  /** The likeliest cause first. */
  readonly findings: readonly Finding[];
  /** What could not be checked. */
  readonly gaps: readonly (Gap & { readonly host: string })[];
  /** By host, what the names resolve to by which the service calls others. */
  readonly called: ReadonlyMap<string, Names>;
};

const limitSeconds = 4;

const topics: Topics = {
  program: { what: 'the program' },
  certificate: { what: 'the certificates' },
};

export async function examineUnit(fleet: Fleet, hosts: readonly Host[]): Promise<UnitExamination> {
  const asked = await Promise.all(hosts.map((host) => askHost(fleet, host, hosts)));
  const views = asked.flatMap(({ view }) => view ?? []);
  const gaps = asked.flatMap(({ host, gaps: own }) => own.map((gap) => ({ host, ...gap })));
  return {
    findings: diagnoseAnyService(judgeLinks(views, hosts), Date.now()),
    called: new Map(asked.map(({ host, called = {} }) => [host, called])),
    gaps: [...new Map(gaps.map((gap) => [JSON.stringify(gap), gap])).values()],
  };
}

async function askHost({ unit, run }: Fleet, examined: Host, all: readonly Host[]) {
  const { host } = examined;
  const plan = planHost(unit, examined, all);
  const commands = {
    ...listCommands(plan, examined),
    ...listNameCommands(listCalledNames(examined), 'called'),
  };
  const prelude = writeProbesPrelude(plan.user);
  const asked = await askQuestions(run, host, { commands, prelude, limitSeconds, topics });
  const view = viewHost(plan, examined, asked.answers);
  if (view === undefined) {
    const why = 'systemctl has not reported the state of the service';
    return { host, gaps: [{ what: 'the host', why }] };
  }
  const gaps = [...examined.gaps, ...asked.gaps].map(({ what, why }) => ({
    what,
    why: quoteText(maskLine(why)),
  }));
  const called = readNames(asked.answers, 'called');
  return { host, view, called, gaps: [...gaps, ...examined.activity.gaps] };
}
