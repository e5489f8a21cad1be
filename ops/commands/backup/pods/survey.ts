// What a restore of pods finds out before it changes anything. It needs one pod that runs.
import { Failure, Refusal } from '../../../cli/failure.ts';
import { readTextFile } from '../../../cli/text-file.ts';
import { parseFields } from '../../../client/host-data.ts';
import { listRestoreWords, listSurveyWords, type Moment } from '../engram-words.ts';
import { listOwnExports } from '../exports.ts';
import { describeLostWrites } from '../lost-writes.ts';
import { listErrors, readObject, tryKubectl } from './kubectl.ts';
import { type Claim, claimList, nameRecord, parseRecord, type RestoreRecord } from './manifests.ts';

export const ownObjects = 'app.kubernetes.io/name=engram';
const identityFile = '/var/lib/engram/data/node.json';
const dryRunMs = 3_600_000;

function tryInAnyPod(words: readonly string[]) {
  return tryKubectl(['exec', '--quiet', 'service/engram-client', '--', ...words], {
    timeoutMs: dryRunMs,
  });
}

async function runInAnyPod(words: readonly string[], failure: string): Promise<string> {
  const result = await tryInAnyPod(words);
  if (result.code === 0) return result.out;
  throw new Refusal(`refused: ${failure}`, { details: listErrors(result) });
}

export async function listClaims(): Promise<readonly Claim[]> {
  const found = await readObject(['pvc', '--selector', ownObjects]);
  return found === undefined ? [] : claimList.parse(found).items;
}

/** Undefined if no restore to this moment has begun. */
export async function findRecord(target: number): Promise<RestoreRecord | undefined> {
  const found = await readObject(['configmap', nameRecord(target)]);
  if (found === undefined) return undefined;
  return parseRecord(found, (name) => readTextFile(name, 'the saved claims'));
}

/** Pods that have lost their data have no identity, so the pinned id comes first. */
async function readIdentity(): Promise<{ readonly clusterId: string; readonly epoch: number }> {
  const script = `[ ! -e ${identityFile} ] || cat ${identityFile}`;
  const identity = parseFields(await runInAnyPod(['sh', '-c', script], 'no pod is running'));
  const clusterId = process.env['ENGRAM_CLUSTER_ID'] || identity['cluster_id'];
  if (typeof clusterId === 'string')
    return { clusterId, epoch: Number(identity['cluster_epoch'] ?? 0) };
  throw new Failure('usage', 'The pods do not know which cluster they belong to', {
    hint: 'run `engram-ops config set ENGRAM_CLUSTER_ID ID`; `engram backup list` in a pod shows the ids',
  });
}

/** Tries the restore in an empty folder, without writing. Returns the lowest epoch from `epoch` on that is unused. */
async function requireDryRun(moment: Moment, snapshot: string, epoch: number): Promise<number> {
  const words = [...listRestoreWords(moment, snapshot, epoch), '--dry-run'];
  const result = await tryInAnyPod([
    'env',
    'ENGRAM_DATA_DIR=/var/lib/engram/dry-run',
    'engram',
    ...words,
  ]);
  if (result.code === 0) return epoch;
  // Pods that have lost their data do not remember an earlier restore, but the archive does.
  const unused = Number(/expected `(\d+)` or above/.exec(result.err)?.[1]);
  if (unused > epoch) return await requireDryRun(moment, snapshot, unused);
  throw new Refusal('refused: the restore would fail', { details: listErrors(result) });
}

/** Chooses the snapshot, and proves that it can be restored. `lost` says which writes that would lose. */
export async function prepareRecord(
  moment: Moment,
): Promise<{ readonly record: RestoreRecord; readonly lost: readonly string[] }> {
  const claims = await listClaims();
  const { clusterId, epoch: present } = await readIdentity();
  const nodes = claims.map(({ metadata }) => metadata.name.replace(/^data-/, ''));
  const list = (words: readonly string[]) => tryInAnyPod(['engram', 'backup', ...words]);
  const { rows } = await listOwnExports(list, moment.source, { clusterId, nodes });
  const row = rows.find(({ restorable, timestamp }) => restorable && timestamp <= moment.target);
  if (row === undefined)
    throw new Refusal(`refused: ${moment.source} has no suitable snapshot of this cluster`, {
      hint: 'see `engram backup list` in a pod',
    });
  const epoch = await requireDryRun(
    moment,
    row.snapshot_id,
    Math.max(present, row.cluster_epoch) + 1,
  );
  const survey = await runInAnyPod(
    ['engram', ...listSurveyWords(moment)],
    'the archived logs cannot be read',
  );
  const pods = [...row.nodes, ...row.missing_nodes].toSorted();
  return {
    record: { stage: 'begun', snapshot: row.snapshot_id, epoch, pods, claims },
    lost: describeLostWrites(survey),
  };
}
