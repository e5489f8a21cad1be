// The nodes that a command queries: those that the operator names, of any cluster.
import type { ResponseOf } from '../../cluster/contract.ts';
import { Failure } from '../cli/failure.ts';
import { noteMembers, unlessSuspect } from './absence.ts';
import { ForeignAnswer, isLastingForeign } from './answers/foreign.ts';
import { listedAddress } from './hosts-file.ts';
import { isKnownAddress } from './http.ts';
import { get, getText } from './node-api.ts';
import { ports } from './ports.ts';

/** For a cluster given in CLUSTER_NODES: all its members, or only the named nodes, which needs no request. */
export type Reach = 'members' | 'named';

export type Target = { readonly node: string; readonly url: string };

/** A slower node is left to the command, which reports each of its answers. */
const glanceMs = 500;

/** Throws if all targets are servers with another API: no verdict about them would be true. */
export async function refuseForeign(targets: readonly Target[]): Promise<void> {
  const refusals: ForeignAnswer[] = [];
  for (const { url } of targets) {
    try {
      await unlessSuspect(url, getText(url, '/api/v1/cluster/members', glanceMs));
      return;
    } catch (error) {
      if (!(error instanceof Failure)) throw error;
      if (!isLastingForeign(error)) return;
      refusals.push(error);
    }
  }
  if (refusals[0] !== undefined) throw refusals[0];
}

/** The first node that answers, healthy or not. Throws a Failure if none does. */
export async function answering(targets: readonly Target[]): Promise<Target> {
  const failures: Failure[] = [];
  for (const target of targets) {
    try {
      await get(target.url, '/health');
      return target;
    } catch (error) {
      if (!(error instanceof Failure)) throw error;
      failures.push(error);
    }
  }
  if (failures.length > 0 && failures.every(isLastingForeign)) throw failures[0];
  const isSilent = failures.every((failure) => !(failure instanceof ForeignAnswer));
  throw new Failure('could-not', isSilent ? 'No node answers' : 'No node reports its health', {
    details: failures.map(({ message }) => message),
  });
}

/** The named nodes; at least one. `hosts`: those of a test cluster, whose names only it can resolve. */
export function namedTargets(
  nodes: string,
  hosts: readonly { readonly id: string; readonly address: string }[] = [],
): readonly Target[] {
  const words = nodes.split(/[\s,]+/).filter((word) => word !== '');
  if (words.length > 0) return words.map((word) => targetOf(word, hosts));
  throw new Failure('usage', 'Unexpected empty CLUSTER_NODES, expected at least one node', {
    hint: 'name nodes such as `CLUSTER_NODES=node-1,node-2`, or unset it',
  });
}

export async function votersSeenBy(url: string): Promise<readonly string[]> {
  return get(url, '/api/v1/cluster/partition/status').then(
    ({ members }) => members.map(({ id }) => id),
    (error: unknown) => {
      // The checks report that it does not answer.
      if (error instanceof Failure) return [];
      throw error;
    },
  );
}

/**
 * The members that count for the majority, up or down, in the view of any named node: one that is cut off, or has lost
 * its data, does not know all. The named nodes if none of them reports the members.
 */
export async function wholeCluster(named: readonly Target[]): Promise<readonly Target[]> {
  const [voters, seen] = await Promise.all([
    Promise.all(named.map(async ({ url }) => (await unlessSuspect(url, votersSeenBy(url))) ?? [])),
    Promise.all(named.map((target) => membersOf([target]).catch(() => []))),
  ]);
  const ids = [...new Set(voters.flat())].sort();
  if (ids.length === 0) return named;
  return ids.flatMap((id) => {
    const rows = seen.flat().filter((member) => member.id === id);
    const way =
      // A node named by another address, such as a forwarded port, may only be reachable there.
      rows.find(({ local }) => local) ??
      rows.find(({ state }) => state === 'alive') ??
      rows.find(({ url }) => isKnownAddress(url)) ??
      named.find(({ url }) => new URL(url).hostname === id) ??
      rows[0];
    return way === undefined ? [] : [{ node: id, url: way.url }];
  });
}

/** The members according to the first node that answers. That node keeps the `url` it was named by. */
export async function membersOf(
  targets: readonly Target[],
): Promise<readonly (Member & { readonly url: string })[]> {
  const failures: Failure[] = [];
  for (const { url } of targets) {
    try {
      const { members } = (await unlessSuspect(url, get(url, '/api/v1/cluster/members'))) ?? {};
      if (members === undefined) continue;
      noteMembers(members.map(({ id, http_address, state }) => ({ id, url: http_address, state })));
      return members.map((member) => ({
        ...member,
        url: member.local ? url : member.http_address,
      }));
    } catch (error) {
      if (!(error instanceof Failure)) throw error;
      failures.push(error);
    }
  }
  if (failures.length > 0 && failures.every(isLastingForeign)) throw failures[0];
  throw new Failure('could-not', 'None of the named nodes returned the members of its cluster', {
    details: failures.flatMap(({ details, message }) => [...details, message]),
    hint: adviceFor(failures),
  });
}

function adviceFor(failures: readonly Failure[]): string | undefined {
  if (failures.some(({ code }) => code === 'UNAUTHORIZED' || code === 'FORBIDDEN'))
    return 'set ENGRAM_API_KEY to a key that these nodes accept';
  const foreign = failures.find((failure) => failure instanceof ForeignAnswer);
  return foreign?.hint ?? 'name running nodes in --nodes or CLUSTER_NODES';
}

/**
 * Parses `node-1`, `10.0.1.10:7432` or `https://node-1:7432`. Names of a test cluster's hosts are resolved to their
 * addresses. Without a scheme, HTTPS is used if CLUSTER_NODES contains an HTTPS URL or a CA file is set.
 */
function targetOf(
  word: string,
  hosts: readonly { readonly id: string; readonly address: string }[],
): Target {
  const { CLUSTER_NODES: cluster = '', ENGRAM_CA_FILE: authority = '' } = process.env;
  const scheme = cluster.includes('https://') || authority !== '' ? 'https' : 'http';
  const text = word.includes('://') ? word : `${scheme}://${word}`;
  const url = URL.canParse(text) ? new URL(text) : undefined;
  if (url?.protocol !== 'http:' && url?.protocol !== 'https:') {
    throw new Failure(
      'usage',
      `Unexpected node \`${word}\`, expected a host, host:port or http URL`,
    );
  }
  const host =
    hosts.find(({ id }) => id === url.hostname)?.address ??
    listedAddress(url.hostname) ??
    url.hostname;
  const port = url.port === '' && !word.includes('://') ? ports.http : url.port;
  return { node: word, url: `${url.protocol}//${host}${port === '' ? '' : `:${port}`}` };
}

export type Member = ResponseOf<'getMembers'>['members'][number];
