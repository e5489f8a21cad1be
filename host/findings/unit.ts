// Findings about a unit, its process and its program.

import { quoteText } from '../model/mask.ts';
import type { Unit } from '../model/unit.ts';
import type { HostCode } from './codes.ts';
import { blameExit } from './directives.ts';
import type { Exit, Service } from './facts.ts';
import { createFinding, type Finding } from './finding.ts';
import { formatCommand, formatDuration, formatList, formatLogCommand } from './format.ts';
import { blameLimit, checkLimits } from './limits.ts';
import { type Blame, findCurrentFailure, rateUntilRestart, type UnitView } from './view.ts';

/** A service that has run for this long is over its crashes. */
const recoveredMs = 5 * 60_000;

export function checkUnit(host: UnitView): readonly Finding[] {
  const { service } = host;
  if (service === null) return [];
  return [
    ...checkStart(host, service),
    ...checkState(host, service),
    ...checkFailures(host, service),
    ...checkDefinition(host, service),
  ];
}

/** Reports a start that systemd holds back or leaves out, now or at the next boot. Starting it by hand does not end that. */
function checkStart(host: UnitView, service: Service): readonly Finding[] {
  const present = listPresentObstacles(service);
  const evidence = [...present, ...listBootObstacles(service)];
  if (evidence.length === 0) return [];
  const command = formatCommand(host, ...chooseStartCommand(host.traits.unit, service));
  // A node that somebody has stopped needs its start first.
  const severity = present.length > 0 ? rateUntilRestart(host) : 'warning';
  return [createFinding('start-blocked', severity, host, { evidence, command })];
}

/** Returns why a service that does not run is not one that somebody has stopped. */
function listPresentObstacles({ state, start, startsAtBoot }: Service): readonly string[] {
  if (state !== 'stopped' || start === undefined) return [];
  const { queuedBehind, isSkipped, hasNeverRun } = start;
  if (queuedBehind !== null) {
    const jobs = queuedBehind.length === 0 ? 'other jobs' : quoteText(formatList(queuedBehind));
    return [`Its start is queued, and systemd is still waiting for ${jobs}`];
  }
  if (isSkipped)
    return ['systemd has left out its start, because a condition of its unit is not met'];
  return hasNeverRun && startsAtBoot
    ? ['It is enabled, but systemd has not started it since its host booted']
    : [];
}

/** Returns why a service that is enabled may not start at the next boot. */
export function listBootObstacles({ start }: Unit): readonly string[] {
  if (start === undefined || start.cycle.length === 0) return [];
  const units = quoteText(formatList(start.cycle));
  return [`At boot, ${units} wait for each other, so systemd drops the start of one of them`];
}

function chooseStartCommand(unit: string, { start }: Service): readonly string[] {
  if (start?.queuedBehind) return ['systemctl', 'list-jobs'];
  if (start?.cycle.length) return ['systemd-analyze', 'verify', 'default.target'];
  return ['systemctl', 'status', unit, '--no-pager'];
}

/** Reports a service that does not run although nothing has failed: it is missing, masked, stopped or suspended. */
function checkState(host: UnitView, service: Service): readonly Finding[] {
  const { unit } = host.traits;
  const command = formatCommand(host, 'systemctl', 'status', unit, '--no-pager');
  const report = (code: HostCode, text: string) => [
    createFinding(code, rateUntilRestart(host), host, { evidence: [text], command }),
  ];
  if (service.state === 'missing')
    return report('service-missing', `The host has no unit \`${unit}\``);
  if (service.state === 'masked')
    return report('service-masked', 'The unit is masked, so nothing can start it');
  if (service.state === 'stopped' && listPresentObstacles(service).length === 0) {
    const text = service.start?.hasNeverRun
      ? 'The service has not been started since its host booted'
      : 'The service is stopped, and has not failed';
    return report('service-stopped', text);
  }
  if (!service.frozen || host.responds) return [];
  return [
    createFinding('process-frozen', 'critical', host, {
      evidence: [`Process ${service.pid} is suspended: it keeps its ports and answers nothing`],
      command: formatCommand(host, 'ps', '-o', 'pid,stat,wchan,cmd', '-p', service.pid ?? 0),
    }),
  ];
}

/**
 * Returns the exit that explains the service's trouble. That may be an earlier one, if it runs between two crashes.
 */
function findLastFailure(host: UnitView, service: Service): Exit | undefined {
  const crashes = service.exits.filter(({ crashed }) => crashed);
  // What systemd has ended because of a limit or a watchdog, it will end again.
  const isDoomed = /^(?:timeout|watchdog|oom-kill)$/.test(crashes.at(-1)?.result ?? '');
  const isRelapsing =
    (crashes.length >= 2 || isDoomed) && (service.upMs ?? recoveredMs) < recoveredMs;
  return findCurrentFailure(host) ?? (isRelapsing ? crashes.at(-1) : undefined);
}

/** Reports a service that has failed or keeps crashing, with its last error. */
function checkFailures(host: UnitView, service: Service): readonly Finding[] {
  const last = findLastFailure(host, service);
  if (last === undefined && service.state !== 'failing') return [];
  const times = service.exits.length === 1 ? 'once' : `${service.exits.length} times`;
  const error = last?.error || undefined;
  const errorLine = error && `Last error: ${error}`;
  const code = last?.outOfMemory ? 'out-of-memory' : 'service-crashing';
  return [
    createFinding(code, rateUntilRestart(host), host, {
      ...(last && blameFailure(host, service, last)),
      evidence: [
        last === undefined
          ? 'The service has failed'
          : `The service has failed ${times}, last ${formatDuration(last.agoMs)} ago with ${last.status}`,
        errorLine,
      ],
      command: formatLogCommand(host, host.traits.unit),
      details: { error, errorLine },
    }),
  ];
}

/** Names the directive that caused a failure. A lack of memory is blamed on the limit that was reached. */
function blameFailure({ traits }: UnitView, service: Service, failure: Exit): Blame {
  const named = blameExit(traits, service, failure);
  if (named.object || !failure.outOfMemory) return named;
  const limit = failure.result === 'oom-kill' ? 'memory' : 'addressSpace';
  return blameLimit(traits.unit, service, limit, failure);
}

/** Checks the unit itself: its limits, its start at boot, and whether systemd has read its present text. */
function checkDefinition(host: UnitView, service: Service): readonly Finding[] {
  if (service.state === 'missing' || service.state === 'masked') return [];
  const { unit } = host.traits;
  const found = [...checkLimits(host, service, findLastFailure(host, service))];
  if (service.startsAtBoot === false) {
    const evidence = ['The service will not start when its host boots'];
    const command = formatCommand(host, 'systemctl', 'is-enabled', unit);
    found.push(createFinding('service-disabled', 'warning', host, { evidence, command }));
  }
  if (service.outdated) {
    const evidence = ['The unit was changed on disk, and systemd still uses the old one'];
    const command = formatCommand(host, 'systemctl', 'cat', unit);
    // A reload would put somebody's unfinished edit into effect.
    const severity = host.responds ? 'notice' : 'warning';
    found.push(createFinding('unit-not-reloaded', severity, host, { evidence, command }));
  }
  return found;
}

export type Unrunnable = {
  readonly path: string;
  readonly failure: string;
  /** The command that shows the failure. */
  readonly command: string;
};

export function reportUnrunnable(host: UnitView, { path, failure, command }: Unrunnable): Finding {
  const evidence = [`${host.service?.user ?? 'root'} cannot run ${path}: ${failure}`];
  const severity = rateUntilRestart(host);
  return createFinding('program-not-executable', severity, host, {
    evidence,
    command,
    details: { error: failure },
  });
}
