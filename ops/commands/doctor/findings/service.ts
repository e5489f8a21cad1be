// Findings about the service and its process.
import type { Exit, NodeFacts, Service } from '../facts.ts';
import { blameExit } from './directives.ts';
import { duration, type Finding, finding, on, showLog } from './finding.ts';
import { blameLimit, findLowLimits } from './limits.ts';
import { currentFailure, responds, untilRestart } from './situation.ts';

/** A node that has run for this long is over its crashes. */
const recoveredMs = 5 * 60_000;

export function serviceFindings(node: NodeFacts): readonly Finding[] {
  const service = node.host?.service;
  if (service === undefined) return [];
  return [...state(node, service), ...failures(node, service), ...definition(node, service)];
}

function state(node: NodeFacts, service: Service): readonly Finding[] {
  const command = on(node, 'systemctl', 'status', 'engram', '--no-pager');
  const report = (code: Finding['code'], text: string) => [
    finding(code, untilRestart(node), node, { evidence: [text], command }),
  ];
  if (service.state === 'missing')
    return report('service-missing', 'The host has no unit `engram`');
  if (service.state === 'masked')
    return report('service-masked', 'The unit is masked, so nothing can start it');
  if (service.state === 'stopped')
    return report('service-stopped', 'The service is stopped, and has not failed');
  if (!service.frozen || responds(node)) return [];
  return [
    finding('process-frozen', 'critical', node, {
      evidence: [`Process ${service.pid} is suspended: it keeps its ports and answers nothing`],
      command: on(node, 'ps', '-o', 'pid,stat,wchan,cmd', '-p', service.pid ?? 0),
    }),
  ];
}

function findLastFailure(node: NodeFacts, service: Service): Exit | undefined {
  const current = currentFailure(node);
  const crashes = service.exits.filter(({ crashed }) => crashed);
  const isRelapsing = crashes.length >= 2 && (service.upMs ?? recoveredMs) < recoveredMs;
  return current ?? (isRelapsing ? crashes.at(-1) : undefined);
}

function failures(node: NodeFacts, service: Service): readonly Finding[] {
  const last = findLastFailure(node, service);
  if (last === undefined && service.state !== 'failing') return [];
  const times = service.exits.length === 1 ? 'once' : `${service.exits.length} times`;
  const evidence = [
    last === undefined
      ? 'The service has failed'
      : `The service has failed ${times}, last ${duration(last.agoMs)} ago with ${last.status}`,
    last?.error ? `Last error: ${last.error}` : undefined,
  ];
  const code = last?.outOfMemory ? 'out-of-memory' : 'service-crashing';
  const limit = last?.result === 'oom-kill' ? 'memory' : 'addressSpace';
  const named = last && blameExit(service, last);
  const blame = last?.outOfMemory && !named?.object ? blameLimit(service, limit, last) : named;
  return [finding(code, untilRestart(node), node, { ...blame, evidence, command: showLog(node) })];
}

function definition(node: NodeFacts, service: Service): readonly Finding[] {
  if (service.state === 'missing' || service.state === 'masked') return [];
  const found = [...findLowLimits(node, service, findLastFailure(node, service))];
  const command = on(node, 'systemctl', 'cat', 'engram');
  if (service.startsAtBoot === false) {
    const evidence = ['The node will not start when its host boots'];
    const shown = on(node, 'systemctl', 'is-enabled', 'engram');
    found.push(finding('service-disabled', 'warning', node, { evidence, command: shown }));
  }
  if (service.outdated) {
    const evidence = ['The unit was changed on disk, and systemd still uses the old one'];
    // A reload would put somebody's unfinished edit into effect.
    const severity = responds(node) ? 'notice' : 'warning';
    found.push(finding('unit-not-reloaded', severity, node, { evidence, command }));
  }
  return found;
}
