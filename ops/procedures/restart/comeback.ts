// Waits for a restarted node.

import { isMajority } from '../../checks/restart/majority.ts';
import { explainAbsence, readService } from '../../checks/restart/service.ts';
import {
  findAlive,
  hasExpiredCertificate,
  lookAtCluster,
  readGroups,
  refusesKey,
  selectMajority,
  type View,
  type ViewRound,
} from '../../checks/restart/views.ts';
import { formatDuration } from '../../cli/duration.ts';
import { describeReason } from '../../cli/failure.ts';
import { waitUntil } from '../../cli/wait.ts';
import type { Host } from '../../client/host-file.ts';
import type { Target } from '../../client/targets.ts';

/** `lacks`: what is still missing. `isBest`: the node itself can do no more about it. `url`: of a node that answers. */
export type ComebackStatus = {
  readonly lacks?: string;
  readonly isBest?: boolean;
  readonly url?: string;
};

/** Time for a node that has just started to find the others. */
const joinMs = 4_000;

/** `targets`: where the nodes are now. By default, that is where they were before the restart. */
export async function readProgress(
  node: string,
  before: ViewRound,
  targets: readonly Target[] = [...before.views, ...before.silent],
): Promise<ComebackStatus> {
  const look = await lookAtCluster(targets);
  const own = look.views.find((view) => view.node === node);
  const [witness] = selectMajority(look, node);
  if (own && (!witness || look.silent.some(hasExpiredCertificate))) {
    const hadMajority = selectMajority(before, node).length > 0;
    return {
      url: own.url,
      isBest: witness !== undefined || !hadMajority,
      lacks: 'it runs, but the other nodes cannot confirm that it has caught up',
    };
  }
  if (!witness) {
    const silence = look.silent.find((one) => one.node === node);
    return {
      lacks: silence?.reason ?? 'it does not answer',
      isBest: silence !== undefined && refusesKey(silence),
    };
  }
  const wasHeard = before.views.some((view) => view.node === node);
  if (!seesNewStart(witness, node, before)) return { lacks: 'the others do not see it' };
  if (own ? !own.partition.is_majority : wasHeard) return { lacks: 'it does not serve' };
  const groups = await readGroups(witness).catch(describeReason);
  if (typeof groups === 'string') return { lacks: groups };
  const behind = groups.find(
    ({ holders, unreachable, lagging }) =>
      [...unreachable, ...lagging].includes(node) &&
      isMajority(holders.filter((id) => findAlive(witness, id)).length, holders.length),
  );
  return behind ? { lacks: `it has not caught up with ${behind.name}` } : { url: witness.url };
}

function seesNewStart(witness: View, node: string, before: ViewRound): boolean {
  const start = findAlive(witness, node)?.started_at;
  const isOld = before.views.some((view) => findAlive(view, node)?.started_at === start);
  return start !== undefined && !isOld;
}

/** Undefined if the node answers, to the operator or to a majority. A node that refuses the operator's key answers too. */
export function explainSilence(
  node: string,
  look: ViewRound,
  before: ViewRound,
): string | undefined {
  if (look.views.some((view) => view.node === node)) return undefined;
  const [witness] = selectMajority(look, node);
  if (witness && seesNewStart(witness, node, before)) return undefined;
  const silences = look.silent.filter((one) => one.node === node);
  if (silences.some(refusesKey)) return undefined;
  return silences[0]?.reason ?? 'it does not answer';
}

/** Throws as soon as the service has exited again. `oldBoot`: the id of the boot that has to end first. */
export async function awaitComeback(
  host: Host,
  before: ViewRound,
  timeoutMs: number,
  oldBoot: string | null,
): Promise<ComebackStatus> {
  let progress: ComebackStatus = { lacks: 'its host is not up again' };
  let restarts: number | undefined;
  let bestSince: number | undefined;
  const isBack = async (): Promise<boolean> => {
    const service = await readService(host).catch(describeReason);
    if (typeof service === 'string' || service.bootId === oldBoot) return false;
    if (oldBoot === null || !service.isBooting) {
      restarts ??= service.restarts;
      if (service.isDown || service.restarts > restarts)
        throw await explainAbsence(host, 'its service has exited');
    }
    progress = await readProgress(host.node, before);
    bestSince = progress.isBest ? (bestSince ?? Date.now()) : undefined;
    return progress.lacks === undefined || Date.now() - (bestSince ?? Infinity) > joinMs;
  };
  if (await waitUntil(isBack, { timeoutMs, intervalMs: 500 })) return progress;
  throw await explainAbsence(host, `after ${formatDuration(timeoutMs)}, ${progress.lacks}`);
}
