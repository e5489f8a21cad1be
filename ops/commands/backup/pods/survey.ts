// What a restore of pods, or its revert, finds out before it changes anything.
import * as z from 'zod';
import { readTextFile } from '../../../cli/text-file.ts';
import { chooseReader, findRestore } from '../../../procedures/backup/nodes.ts';
import {
  choosePodEpoch,
  findRecord,
  type PodRecord,
  type PodState,
} from '../../../procedures/backup/pods.ts';
import type { NodeData, RestoreRequest, WriteCount } from '../../../procedures/backup/state.ts';
import type { Within } from '../../../procedures/cluster-state.ts';
import { askBackups, countWrites, tryRestore } from '../ask-engram.ts';
import { listRestoreWords, type RunEngram } from '../engram-words.ts';
import { parseNodeData, podDataRoot, readFoldersScript } from '../node-data.ts';
import { kubectl, readObject, tryKubectl } from './kubectl.ts';
import { type Claim, claimList, nameRecord, parseRecord, type RestoreRecord } from './manifests.ts';
import { readMarkStore } from './marks.ts';

export type PodRestore = {
  readonly request: RestoreRequest;
  /** The operator's pod, as `kubectl exec` takes it. */
  readonly operator: string;
  readonly within: Within;
  readonly isRevert: boolean;
};

export const ownObjects = 'app.kubernetes.io/name=engram';
const readMs = 60_000;

const configMaps = z.object({
  items: z.array(z.looseObject({ metadata: z.object({ name: z.string() }) })),
});

export async function observePods(restore: PodRestore, earlier?: PodState): Promise<PodState> {
  const { request, isRevert } = restore;
  // No pod may be stopped without a mark.
  await readMarkStore();
  const records = await listRecords(request);
  const claims = (await listClaims()).map((claim) => ({
    pod: namePod(claim),
    epoch: Number(claim.metadata.labels['epoch'] ?? 0),
  }));
  const pods = claims.map(({ pod }) => pod);
  const hosts = (await Promise.all(pods.map(readPod))).filter((host) => host !== undefined);
  const record = findRecord(request, { records });
  const state: PodState = {
    nowMs: Date.now(),
    records,
    claims,
    hosts,
    counts: await countPodWrites(restore, record?.oldPods ?? pods, hosts),
    backup: undefined,
    trials: [],
    goneVolumes: isRevert && record ? await listGoneVolumes(request) : [],
  };
  if (isRevert || record !== undefined) return state;
  // Reading the backups takes as long as the restore itself, so it is repeated only if something has changed.
  const summarize = (one: PodState) => JSON.stringify([one.records, one.claims, one.hosts]);
  const isSame = earlier !== undefined && summarize(earlier) === summarize(state);
  const { backup, trials } = isSame ? earlier : await tryBackups(restore, state);
  return { ...state, backup, trials };
}

export async function listClaims(): Promise<readonly Claim[]> {
  const found = await readObject(['pvc', '--selector', ownObjects]);
  return found === undefined ? [] : claimList.parse(found).items;
}

export function listVolumes(claims: readonly Claim[]): readonly string[] {
  return claims.flatMap(({ spec }) => spec.volumeName ?? []);
}

/** The record of a restore that has begun. */
export async function readRecord({ targetMs }: RestoreRequest): Promise<RestoreRecord> {
  const text = await kubectl([
    'get',
    'configmap',
    nameRecord(targetMs / 1_000),
    '--output',
    'json',
  ]);
  return parseRecord(JSON.parse(text), readSavedClaims);
}

/** Undefined if the pod does not run. */
export async function readPod(pod: string): Promise<NodeData | undefined> {
  const words = ['exec', '--quiet', pod, '--', 'sh', '-c', readFoldersScript, 'sh', podDataRoot];
  const { code, out } = await tryKubectl(words, { timeoutMs: readMs });
  return code === 0 ? parseNodeData(pod, true, out) : undefined;
}

function runEngramInPods({ within }: PodRestore, variables: readonly string[] = []): RunEngram {
  return (pod, words) =>
    tryKubectl(['exec', '--quiet', pod, '--', 'env', ...variables, 'engram', ...words], {
      timeoutMs: within.ms,
    });
}

function namePod({ metadata }: Claim): string {
  return metadata.name.replace(/^data-/, '');
}

function readSavedClaims(name: string): string {
  return readTextFile(name, 'the saved claims');
}

async function listRecords({ targetMs }: RestoreRequest): Promise<readonly PodRecord[]> {
  const { items } = configMaps.parse((await readObject(['configmap'])) ?? { items: [] });
  return items.flatMap((item) => {
    const seconds = /^engram-restore-(\d+(?:\.\d+)?)$/.exec(item.metadata.name)?.[1];
    if (seconds === undefined) return [];
    const momentMs = Math.round(Number(seconds) * 1_000);
    // The claims of another restore are not needed, so their file does not have to be there.
    const readFile = momentMs === targetMs ? readSavedClaims : () => '{"items": []}';
    const { claims, ...record } = parseRecord(item, readFile);
    return { ...record, momentMs, oldPods: claims.map(namePod) };
  });
}

async function listGoneVolumes(request: RestoreRequest): Promise<readonly string[]> {
  const volumes = listVolumes((await readRecord(request)).claims);
  if (volumes.length === 0) return [];
  const found = await kubectl(['get', 'pv', ...volumes, '--ignore-not-found', '--output', 'name']);
  const names = found.split('\n').map((line) => line.replace(/^.*\//, ''));
  return volumes.filter((volume) => !names.includes(volume));
}

async function countPodWrites(
  restore: PodRestore,
  pods: readonly string[],
  hosts: readonly NodeData[],
): Promise<readonly WriteCount[]> {
  const { request, isRevert } = restore;
  const losing = isRevert ? hosts.filter((host) => findRestore(host, request.targetMs)) : hosts;
  const stopped = pods.filter((pod) => !hosts.some(({ node }) => node === pod));
  return [
    ...(await countWrites(runEngramInPods(restore), request, losing)),
    ...stopped.map((node) => ({ node, groups: [], gap: 'a pod that does not run cannot be read' })),
  ];
}

/** Tries the restore in one pod, in an empty folder and without writing. */
async function tryBackups(
  restore: PodRestore,
  state: PodState,
): Promise<Pick<PodState, 'backup' | 'trials'>> {
  const { request } = restore;
  const reader = chooseReader(state.hosts);
  const clusterId = request.clusterId ?? reader?.clusterId;
  if (reader === undefined || clusterId === undefined) return { backup: undefined, trials: [] };
  const backup = await askBackups(runEngramInPods(restore), reader.node, { ...request, clusterId });
  const { chosen } = backup;
  if (chosen === undefined || chosen.problem !== undefined) return { backup, trials: [] };
  const words = listRestoreWords(request, {
    ...chosen,
    epoch: choosePodEpoch({ ...state, backup }),
  });
  // A pod that has joined since the moment has no part of it.
  const holders = chosen.holders ?? chosen.nodes;
  const { node } = state.hosts.find((host) => holders.includes(host.node)) ?? reader;
  const run = runEngramInPods(restore, ['ENGRAM_DATA_DIR=/var/lib/engram/dry-run']);
  return { backup, trials: await tryRestore(run, [node], words) };
}
