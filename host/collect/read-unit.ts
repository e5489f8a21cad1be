// Reads the facts of a service from what systemd says about it. Nothing here has a side effect.

import type { Directive, Service, Start } from '../findings/facts.ts';
import type { Limit } from '../model/directives.ts';
import { maskLikelySecrets } from '../model/mask.ts';
import { linesOf, type Sections } from '../model/sections.ts';
import { type LogFormat, readExits } from './read-journal.ts';

type Properties = Readonly<Record<string, string>>;

const states: Readonly<Record<string, Service['state']>> = {
  active: 'running',
  reloading: 'running',
  activating: 'running',
  deactivating: 'stopped',
  inactive: 'stopped',
  failed: 'failing',
};

// 812 (db) S 1 …, in which the 22nd field is the time of the process's start
const processLine = /^\d+ \(.*\) (\S) (?:\S+ ){18}(\d+) /;
/** /proc counts in these ticks on every architecture. */
const ticksPerSecond = 100;
// 500ms, which is the CPU time that the unit may use in each second
const cpuQuota = /^([\d.]+)(ms|s)$/;
// /etc/systemd/system/web.service MemoryMax MemoryMax=1G
const directiveLine = /^(\/\S+) (\S+) ?(.*)$/;

/** A process is at its limit once it has this share of the files open. */
const mostFilesShare = 0.9;
/** A process is at its quota if it is throttled in more than this share of the periods. */
const mostThrottledShare = 0.1;

/** Returns the properties that `systemctl show` printed, or null on a host without systemd. */
export function readProperties(sections: Sections): Properties | null {
  const pairs = linesOf(sections, 'unit').map((line) => /^(\w+)=(.*)$/.exec(line)?.slice(1) ?? []);
  const unit: Properties = Object.fromEntries(pairs);
  return unit['LoadState'] === undefined ? null : unit;
}

/** Returns null if the host does not even say whether the service is active. `now` is the host's time. */
export function readService(sections: Sections, now: number, format: LogFormat): Service | null {
  const unit = readProperties(sections) ?? {};
  const state = readState(unit, sections.get('active')?.lines[0]);
  if (state === undefined) return null;
  const [stat = '', uptime = ''] = linesOf(sections, 'process');
  const [, status = '', startTicks] = processLine.exec(stat) ?? [];
  const seconds = Math.floor(Number.parseFloat(uptime) - Number(startTicks) / ticksPerSecond);
  const limits = readLimits(unit);
  const failures = (readNumber(unit, 'NRestarts') ?? 0) + (state === 'failing' ? 1 : 0);
  return {
    state,
    startsAtBoot: readStartsAtBoot(unit, sections),
    outdated: unit['NeedDaemonReload'] === 'yes',
    user: unit['LoadState'] === 'loaded' ? unit['User'] || 'root' : null,
    pid: readNumber(unit, 'MainPID') || null,
    // A process that a signal or a debugger has stopped is in the state T or t.
    frozen: /^[Tt]/.test(status) || unit['FreezerState'] === 'frozen',
    upMs: Number.isNaN(seconds) ? null : Math.max(seconds, 0) * 1_000,
    exits: failures === 0 ? [] : readExits(sections, now, format).slice(-failures),
    limits,
    directives: readDirectives(sections),
    reached: readReachedLimits(sections, limits.openFiles),
    start: readStart(unit, sections),
    overrides: (unit['DropInPaths'] ?? '').split(' ').filter((path) => path !== ''),
  };
}

/** Returns null for a unit without a file. A unit that is enabled only below /run is forgotten at the next boot. */
function readStartsAtBoot(unit: Properties, sections: Sections): boolean | null {
  if (!unit['UnitFileState']) return null;
  const enabled = linesOf(sections, 'enabled')[0] ?? unit['UnitFileState'];
  return enabled !== 'disabled' && !enabled.endsWith('-runtime');
}

function readStart(unit: Properties, sections: Sections): Start {
  const isInactive = unit['ActiveState'] === 'inactive';
  // systemd forgets the times of a unit that nothing refers to, and a journal may be rotated. So both must agree.
  const hasNoStartInLog = sections.get('starts')?.lines.length === 0;
  // 87 ntp-wait.service start running
  const jobs = linesOf(sections, 'queue').map((line) => line.trim().split(/\s+/));
  const running = jobs.flatMap(([, name = '', , state]) => (state === 'running' ? name : []));
  return {
    hasNeverRun: isInactive && hasNoStartInLog && !unit['ExecMainStartTimestamp'],
    queuedBehind: isInactive && unit['Job'] ? running : null,
    isSkipped:
      isInactive && unit['ConditionResult'] === 'no' && Boolean(unit['ConditionTimestamp']),
    cycle: findCycle(linesOf(sections, 'cycles'), unit['Id'] ?? ''),
  };
}

/** Each cycle begins with a line such as `multi-user.target: Found ordering cycle on db.service/start`. */
function findCycle(lines: readonly string[], id: string): readonly string[] {
  const cycles = lines
    .join('\n')
    .split('Found ordering cycle')
    .map((text) => [...text.matchAll(/(\S+)\/start\b/g)].map(([, name = '']) => name));
  return [...new Set(cycles.find((names) => names.includes(id)))];
}

/** Returns the state of the service. One that waits for its next automatic restart counts as failing. */
function readState(unit: Properties, active: string | undefined): Service['state'] | undefined {
  if (unit['LoadState'] === 'masked') return 'masked';
  if (unit['LoadState'] === 'not-found') return 'missing';
  if (unit['SubState']?.includes('auto-restart')) return 'failing';
  if (unit['LoadState'] !== undefined && unit['LoadState'] !== 'loaded') return 'failing';
  return states[unit['ActiveState'] ?? active ?? ''];
}

/** Returns null for a property that is missing, or that is `infinity`. */
function readNumber(unit: Properties, name: string): number | null {
  return /^\d+$/.test(unit[name] ?? '') ? Number(unit[name]) : null;
}

function readLimits(unit: Properties): Service['limits'] {
  const memory = ['MemoryMax', 'MemoryHigh'].flatMap((name) => readNumber(unit, name) ?? []);
  const [, quota, quotaUnit] = cpuQuota.exec(unit['CPUQuotaPerSecUSec'] ?? '') ?? [];
  const perSecond = quotaUnit === 'ms' ? 1_000 : 1;
  return {
    openFiles: readNumber(unit, 'LimitNOFILESoft'),
    memory: memory.length === 0 ? null : Math.min(...memory),
    addressSpace: readNumber(unit, 'LimitASSoft'),
    fileSize: readNumber(unit, 'LimitFSIZESoft'),
    tasks: readNumber(unit, 'TasksMax'),
    cpus: quota === undefined ? null : Number(quota) / perSecond,
  };
}

function readDirectives(sections: Sections): readonly Directive[] {
  return linesOf(sections, 'directives').flatMap((text) => {
    const [, file, name = '', line = ''] = directiveLine.exec(text) ?? [];
    // A line that is continued, or that holds a secret, cannot be quoted in a suggestion.
    const isWhole = line !== '' && !line.endsWith('\\') && maskLikelySecrets(line) === line;
    return file === undefined ? [] : [{ file, name, line: isWhole ? line : null }];
  });
}

/** Returns the limits that hold the process back now, by the counters of its control group. */
export function readReachedLimits(sections: Sections, openFiles: number | null): readonly Limit[] {
  const counters = Object.fromEntries(linesOf(sections, 'usage').map((line) => line.split(' ')));
  const count = (name: string) => Number(counters[name] ?? 0);
  const reached: Limit[] = [];
  if (openFiles !== null && count('files') >= mostFilesShare * openFiles) reached.push('openFiles');
  if (count('nr_throttled') > mostThrottledShare * count('nr_periods')) reached.push('cpus');
  if (count('high') > 0) reached.push('memory');
  return reached;
}
