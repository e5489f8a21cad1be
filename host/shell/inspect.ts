// Collects the evidence of some hosts side by side: their records and present state, and what they are doing.
import { gunzipSync } from 'node:zlib';
import type { Inspection } from '../evidence/scene.ts';
import { type Activity, parseActivity } from '../model/activity.ts';
import { ChangesError, keepExpected } from '../model/error.ts';
import { callHost, type Fleet, surveyHost } from './call.ts';

export type Inspected = {
  readonly inspections: readonly Inspection[];
  /** The hosts that could not be inspected. `unsupported`: the host has no systemd of its own. */
  readonly failures: readonly {
    readonly host: string;
    readonly kind: ChangesError['kind'];
    readonly reason: string;
  }[];
};

async function watchHost(fleet: Fleet, host: string): Promise<Activity> {
  const packed = await callHost(fleet, host, 'print_activity | gzip -1 | base64');
  let activity: Activity | undefined;
  try {
    activity = parseActivity(gunzipSync(Buffer.from(packed, 'base64')).toString());
  } catch {
    throw new ChangesError('could-not', `${host}: its answer is damaged`, 'check that it has gzip');
  }
  if (activity !== undefined) return activity;
  throw new ChangesError('could-not', `${host}: its answer is incomplete`);
}

async function inspectHost(fleet: Fleet, host: string): Promise<Inspection> {
  const [survey, activity] = await Promise.all([surveyHost(fleet, host), watchHost(fleet, host)]);
  return { ...survey, activity };
}

export async function inspectHosts(fleet: Fleet): Promise<Inspected> {
  const inspections: Inspection[] = [];
  const failures: Inspected['failures'][number][] = [];
  const answers = fleet.hosts.map(async (host) => ({
    host,
    answer: await inspectHost(fleet, host).catch(keepExpected),
  }));
  for (const { host, answer } of await Promise.all(answers)) {
    if (answer instanceof ChangesError)
      failures.push({ host, kind: answer.kind, reason: answer.message.replace(`${host}: `, '') });
    else inspections.push(answer);
  }
  return { inspections, failures };
}
