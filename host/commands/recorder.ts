// `install`, `record` and `uninstall`.

import { ChangesError, keepExpected } from '../model/error.ts';
import { callHost, type Fleet, type Profile, writeInstallCall } from '../shell/call.ts';
import type { Report } from './report.ts';

export type RecorderReport = Report & {
  /** How many hosts got a record. */
  readonly recorded: number;
  /** The first host that could not be reached or changed. */
  readonly failure: ChangesError | undefined;
};

const sentences: Readonly<Record<string, string>> = {
  recorded: 'has a new record',
  pending: 'its settings were edited after its last start, so they are untested',
  kept: 'keeps its records',
  unhealthy: 'the service is not healthy, so the next healthy start makes the record',
  'no-recorder': 'has no recorder; `install` adds it',
  'not-loaded':
    'other units have pending edits, so starts count only after the next `systemctl daemon-reload`',
  removed: 'has no recorder and no records now',
};

async function callAll(fleet: Fleet, call: string, verb: string): Promise<RecorderReport> {
  const answers = await Promise.all(
    fleet.hosts.map((host) => callHost(fleet, host, call).catch(keepExpected)),
  );
  const hosts = answers.map((answer, at) => {
    const host = fleet.hosts[at];
    if (typeof answer !== 'string')
      return { host, result: answer.kind, message: `left out: ${answer.message}` };
    const words = answer.split('\n');
    return {
      host,
      result: words.at(-1),
      message: `${host}: ${words.map((word) => sentences[word]).join('; ')}`,
    };
  });
  const errors = answers.filter((one) => one instanceof ChangesError);
  const recorded = hosts.filter(({ result }) => result === 'recorded').length;
  const count = verb === 'recorded' ? recorded : hosts.length - errors.length;
  return {
    recorded,
    failure: errors.find(({ kind }) => kind !== 'unsupported'),
    json: { hosts, recorded },
    lines: [...hosts.map(({ message }) => message), `${verb} ${count} of ${hosts.length} hosts`],
  };
}

export function installRecorder(
  fleet: Fleet & { readonly profile: Profile },
): Promise<RecorderReport> {
  return callAll(fleet, writeInstallCall(fleet, fleet.profile), 'installed on');
}

export function recordHosts(fleet: Fleet): Promise<RecorderReport> {
  return callAll(fleet, 'record_planned', 'recorded');
}

export function uninstallRecorder(fleet: Fleet): Promise<RecorderReport> {
  return callAll(fleet, 'uninstall_recorder', 'removed from');
}
