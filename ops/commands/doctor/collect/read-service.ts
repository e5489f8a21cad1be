// From what systemd and its journal say to the facts of a service. Pure functions.

import { linesOf, maskLikelySecrets, type Sections } from '../../../../host/index.ts';
import type { Exit, Service } from '../facts.ts';
import { readDirectives, readReachedLimits } from './directives.ts';

export type Unit = Readonly<Record<string, string>>;

/** Null on a host without systemd. */
export function readUnit(sections: Sections): Unit | null {
  const pairs = linesOf(sections, 'unit').map((line) => /^(\w+)=(.*)$/.exec(line)?.slice(1) ?? []);
  const unit: Unit = Object.fromEntries(pairs);
  return unit['LoadState'] === undefined ? null : unit;
}

const states: Readonly<Record<string, Service['state']>> = {
  active: 'running',
  reloading: 'running',
  activating: 'running',
  deactivating: 'stopped',
  inactive: 'stopped',
  failed: 'failing',
};

/** Null if the host does not even say whether the service is active. `now` is the host's time. */
export function readService(sections: Sections, now: number): Service | null {
  const unit = readUnit(sections) ?? {};
  const state = stateOf(unit, sections.get('active')?.lines[0]);
  if (state === undefined) return null;
  const [, status = '', seconds] =
    /^\s*(\S+)\s+(\d+)$/.exec(linesOf(sections, 'process')[0] ?? '') ?? [];
  const limit = (name: string) => (/^\d+$/.test(unit[name] ?? '') ? Number(unit[name]) : null);
  const memory = [limit('MemoryMax'), limit('MemoryHigh')].filter((bytes) => bytes !== null);
  const [, quota, quotaUnit] = /^([\d.]+)(ms|s)$/.exec(unit['CPUQuotaPerSecUSec'] ?? '') ?? [];
  const failures = (limit('NRestarts') ?? 0) + (state === 'failing' ? 1 : 0);
  return {
    state,
    startsAtBoot: unit['UnitFileState']
      ? !/^(disabled|.*-runtime)$/.test(linesOf(sections, 'enabled')[0] ?? unit['UnitFileState'])
      : null,
    outdated: unit['NeedDaemonReload'] === 'yes',
    user: unit['LoadState'] === 'loaded' ? unit['User'] || 'root' : null,
    pid: limit('MainPID') || null,
    frozen: /^[Tt]/.test(status) || unit['FreezerState'] === 'frozen',
    upMs: seconds === undefined ? null : Number(seconds) * 1_000,
    exits: failures === 0 ? [] : readExits(sections, now).slice(-failures),
    limits: {
      openFiles: limit('LimitNOFILESoft'),
      memory: memory.length === 0 ? null : Math.min(...memory),
      addressSpace: limit('LimitASSoft'),
      fileSize: limit('LimitFSIZESoft'),
      tasks: limit('TasksMax'),
      cpus: quota === undefined ? null : Number(quota) / (quotaUnit === 'ms' ? 1_000 : 1),
    },
    directives: readDirectives(sections, maskLikelySecrets),
    reached: readReachedLimits(sections, limit('LimitNOFILESoft')),
    overrides: (unit['DropInPaths'] ?? '').split(' ').filter((path) => path !== ''),
  };
}

function stateOf(unit: Unit, active: string | undefined): Service['state'] | undefined {
  if (unit['LoadState'] === 'masked') return 'masked';
  if (unit['LoadState'] === 'not-found') return 'missing';
  if (unit['SubState']?.includes('auto-restart')) return 'failing';
  if (unit['LoadState'] !== undefined && unit['LoadState'] !== 'loaded') return 'failing';
  return states[unit['ActiveState'] ?? active ?? ''];
}

type Entry = { readonly at: number; readonly text: string };

function entriesOf(lines: readonly string[]): readonly Entry[] {
  return lines.flatMap((line) => {
    const [, seconds, text = ''] = /^(\d+\.\d+) [^:]+: (.*)$/.exec(line) ?? [];
    return seconds === undefined ? [] : [{ at: Number(seconds) * 1_000, text }];
  });
}

function readExits(sections: Sections, now: number): readonly Exit[] {
  const events = entriesOf(linesOf(sections, 'exits'));
  const log = entriesOf(linesOf(sections, 'log'));
  return events.flatMap(({ at, text }, index) => {
    const result = /Failed with result '(.+)'/.exec(text)?.[1];
    if (result === undefined) return [];
    const start = events
      .slice(0, index)
      .findLastIndex((event) => /^Starting |Failed with result/.test(event.text));
    const run = events
      .slice(start + 1, index)
      .map((event) => event.text)
      .join('\n');
    const [, how, status] = /Main process exited, code=(\w+), (status=\S+)/.exec(run) ?? [];
    const since = events[start]?.at ?? 0;
    // The last words of a process may reach the journal after the news of its end.
    const errors = log.flatMap((entry) =>
      entry.at >= since && entry.at <= at + 500 ? (errorIn(entry.text) ?? []) : [],
    );
    // systemd first says what is missing, and then that it could not run the task.
    const error =
      errors.findLast((one) => !/^Failed to \w+ '[\w-]+' task/.test(one)) ?? errors.at(-1) ?? null;
    return [
      {
        at,
        agoMs: now - at,
        status: status ?? result,
        result,
        crashed:
          // systemd has ended it, even if it then left in good order.
          /^(timeout|watchdog)$/.test(result) ||
          (how !== undefined && how !== 'exited') ||
          /^status=(70|13\d)\b/.test(status ?? ''),
        outOfMemory: result === 'oom-kill' || /out of memory|Fatal.*OOM/i.test(error ?? ''),
        error,
      },
    ];
  });
}

function errorIn(text: string): string | null {
  const reason = /"message":"node-failed".*"reason":"((?:[^"\\]|\\.)*)"/.exec(text)?.[1];
  const plain =
    /^(?:engram: |FATAL ERROR: |# (?=Fatal)|engram\.service: (?=Failed (?:at step|to (?!kill))))(.+)|^(\w*Error\b.*)/.exec(
      text,
    );
  const error = reason ?? plain?.[1] ?? plain?.[2];
  return error === undefined ? null : maskLikelySecrets(error).slice(0, 400);
}

/** The log without the lines of the configuration that a syntax error quotes. */
export function readLog(sections: Sections): readonly string[] {
  return entriesOf(linesOf(sections, 'log'))
    .filter(({ text }) => !/^\s*\d+: /.test(text))
    .map(({ at, text }) => `${new Date(at).toISOString()} ${maskLikelySecrets(text)}`);
}
