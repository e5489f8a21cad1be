// From the output of a host's commands to the facts of its data directory and volume. Pure functions.
import * as z from 'zod';
import { largestOf, linesOf, readRoom, type Sections } from '../../../../host/index.ts';
import type { Data, PathUsage, Volume } from '../facts.ts';
import { parseJson } from './json.ts';

const identity = z.object({
  node_id: z.string(),
  cluster_id: z.string().nullish(),
  drain: z.object({ startedAt: z.iso.datetime(), endedAt: z.string().nullish() }).nullish(),
});

export function readData(sections: Sections): Data | null {
  const [path] = linesOf(sections, 'volume');
  if (path === undefined) return null;
  const stored = parseJson(identity, linesOf(sections, 'identity').join(''));
  const drain = stored?.drain;
  // A drain that has ended since the first login still explains what that login saw.
  const isOpen =
    !drain?.endedAt || Date.parse(drain.endedAt) >= Number(linesOf(sections, 'clock')[0]);
  return {
    path,
    node: stored?.node_id ?? null,
    cluster: stored?.cluster_id ?? null,
    drainedSince: drain && isOpen ? Date.parse(drain.startedAt) : null,
    denied: linesOf(sections, 'access').flatMap((line) => {
      const [, owner, mode = '', entry = ''] = /^(\S+) (\d+) (\/.*)$/.exec(line) ?? [];
      return owner === undefined ? [] : [{ path: entry, owner, mode }];
    }),
  };
}

export function readVolume(sections: Sections): Volume | null {
  const [path = '', mountPoint = '', figures = ''] = linesOf(sections, 'volume');
  if (!/^\d+( \d+){4,5}$/.test(figures)) return null;
  const above = (name: string) =>
    mountsOf(linesOf(sections, name))
      .filter(({ target }) => `${path}/`.startsWith(target.replace(/\/?$/, '/')))
      .sort((a, b) => a.target.length - b.target.length);
  const mounted = above('mounts');
  const unmounted = above('fstab').find(
    ({ target }) => mounted.length > 0 && !mounted.some((mount) => mount.target === target),
  );
  return {
    mountPoint,
    readOnly: mounted.at(-1)?.options.includes('ro') ?? false,
    unmounted: unmounted?.target ?? null,
    ...readRoom(figures),
    largest: largestOf(usageOf(linesOf(sections, 'largest'), 1_024)),
    mostFiles: usageOf(linesOf(sections, 'files'), 1),
    held: linesOf(sections, 'held').flatMap((line) => {
      const [bytes, file = '', process] = line.split('\t');
      if (process === undefined || !(Number(bytes) > 0)) return [];
      return [{ amount: Number(bytes), path: file.replace(/ \(deleted\)$/, ''), process }];
    }),
  };
}

function mountsOf(lines: readonly string[]) {
  return lines.map((line) => {
    const [target = '', options = ''] = line.split(' ');
    return { target: target.replaceAll('\\x20', ' '), options: options.split(',') };
  });
}

function usageOf(lines: readonly string[], unit: number): readonly PathUsage[] {
  return lines.flatMap((line) => {
    const [, amount, path] = /^(\d+)\t(.+)$/.exec(line) ?? [];
    return path === undefined ? [] : [{ path, amount: Number(amount) * unit }];
  });
}
