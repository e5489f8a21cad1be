// From the output of a host's commands to the facts of its data directory. The functions are pure.
import * as z from 'zod';
import { linesOf, readDenied, type Sections } from '../../../../host/index.ts';
import type { Data } from '../facts.ts';
import { parseJson } from './json.ts';
import { isLogSuspect } from './read-log-files.ts';

const identity = z.object({
  node_id: z.string(),
  cluster_id: z.string().nullish(),
  cluster_epoch: z.number().default(0),
  recovery: z.string().default(''),
  drain: z.object({ startedAt: z.iso.datetime(), endedAt: z.string().nullish() }).nullish(),
});

/** `now` is the host's time at the first login. */
export function readData(sections: Sections, now: number): Data | null {
  const [path] = linesOf(sections, 'volume');
  if (path === undefined) return null;
  const stored = parseJson(identity, linesOf(sections, 'identity').join(''));
  const drain = stored?.drain;
  // A drain that has ended since the first login still explains what that login saw.
  const isOpen = !drain?.endedAt || Date.parse(drain.endedAt) >= now;
  return {
    path,
    node: stored?.node_id ?? null,
    cluster: stored?.cluster_id ?? null,
    drainedSince: drain && isOpen ? Date.parse(drain.startedAt) : null,
    denied: readDenied(sections),
    ...(stored && {
      history: {
        cluster: stored.cluster_id ?? null,
        epoch: stored.cluster_epoch,
        recovery: stored.recovery,
      },
    }),
    ...(sections.get('segments')?.code === 0 && {
      isLogSuspect: isLogSuspect(linesOf(sections, 'segments')),
    }),
  };
}
