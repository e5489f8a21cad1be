// The service's unit and its process, as shell/unit.sh prints them. The functions are pure.
import type { Limit } from './directives.ts';
import { maskLikelySecrets } from './mask.ts';
import { linesOf, type Sections } from './sections.ts';

/** What `systemctl show` prints, such as `ActiveState`. A host without systemd has none. */
export type Properties = Readonly<Record<string, string>>;

/** Null always means "not known", never "fine". Bundles store this shape, so a field is never renamed. */
export type Unit = {
  /** A service is `failing` if it has ended with an error. It may be waiting for its next start. */
  readonly state: 'running' | 'failing' | 'stopped' | 'masked' | 'missing';
  readonly startsAtBoot: boolean | null;
  /** Its definition on disk is not the one in effect. */
  readonly outdated: boolean;
  readonly user: string | null;
  readonly pid: number | null;
  readonly frozen: boolean;
  readonly upMs: number | null;
  /** A limit that the service does not have is null. */
  readonly limits: Readonly<Record<Limit, number | null>>;
  /** Files that change the shipped definition. */
  readonly overrides: readonly string[];
  /** Later ones override earlier ones. */
  readonly directives?: readonly Directive[];
  /** The limits that the running process is at. */
  readonly reached?: readonly Limit[];
  readonly start?: Start;
};

/** What stands between systemd and a start of the service. */
type Start = {
  /** It is inactive, and has not run since its host booted. */
  readonly hasNeverRun: boolean;
  /** The jobs that are under way while its own start waits in the queue. Null if that is not queued. */
  readonly queuedBehind: readonly string[] | null;
  /** Its last start was left out because of a `Condition…=` of its unit. */
  readonly isSkipped: boolean;
  /** The units that wait for each other at boot, with its own among them. */
  readonly cycle: readonly string[];
};

/** `line` is null if it may hold a secret, or continues on the next. */
export type Directive = {
  readonly file: string;
  readonly name: string;
  readonly line: string | null;
};

const states: Readonly<Record<string, Unit['state']>> = {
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

export function readProperties(sections: Sections): Properties {
  const pairs = linesOf(sections, 'unit').map((line) => /^(\w+)=(.*)$/.exec(line)?.slice(1) ?? []);
  const unit: Properties = Object.fromEntries(pairs);
  return unit['LoadState'] === undefined ? {} : unit;
}

/** Returns null if the host does not even say whether the service is active. */
export function readUnit(sections: Sections): Unit | null {
  const unit = readProperties(sections);
  const state = readState(unit, sections.get('active')?.lines[0]);
  if (state === undefined) return null;
  const [stat = '', uptime = ''] = linesOf(sections, 'process');
  const [, status = '', startTicks] = processLine.exec(stat) ?? [];
  const seconds = Math.floor(Number.parseFloat(uptime) - Number(startTicks) / ticksPerSecond);
  const limits = readLimits(unit);
  return {
    state,
    startsAtBoot: readStartsAtBoot(unit, sections),
    outdated: unit['NeedDaemonReload'] === 'yes',
    user: unit['LoadState'] === 'loaded' ? unit['User'] || 'root' : null,
    pid: readNumber(unit, 'MainPID') || null,
    // A process that a signal or a debugger has stopped is in the state T or t.
    frozen: /^[Tt]/.test(status) || unit['FreezerState'] === 'frozen',
    upMs: Number.isNaN(seconds) ? null : Math.max(seconds, 0) * 1_000,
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
function readState(unit: Properties, active: string | undefined): Unit['state'] | undefined {
  if (unit['LoadState'] === 'masked') return 'masked';
  if (unit['LoadState'] === 'not-found') return 'missing';
  if (unit['SubState']?.includes('auto-restart')) return 'failing';
  if (unit['LoadState'] !== undefined && unit['LoadState'] !== 'loaded') return 'failing';
  return states[unit['ActiveState'] ?? active ?? ''];
}

/** Returns null for a property that is missing, or that is `infinity`. */
export function readNumber(unit: Properties, name: string): number | null {
  return /^\d+$/.test(unit[name] ?? '') ? Number(unit[name]) : null;
}

function readLimits(unit: Properties): Unit['limits'] {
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
