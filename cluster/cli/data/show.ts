/** `engram data`: which node's data is on this host. To be run before a node is started there. */
import { readdir } from 'node:fs/promises';
import { StartError, sentenceOf } from '../../errors.ts';
import { createSystemDisk } from '../../io/system-disk.ts';
import { readIdentity } from '../../node/disk/identity.ts';
import { runningPid } from '../../node/disk/running.ts';
import type { BackupEdges, BackupOutput } from '../backup/run.ts';
import type { DataWork } from './arguments.ts';
import { findDataRoot } from './root.ts';

export async function runData(work: DataWork, { env }: BackupEdges): Promise<BackupOutput> {
  const path = await findDataRoot(work.config, env);
  const found = await lookInto(path);
  const ok = found.kind === 'empty' || (!work.requireEmpty && found.kind !== 'damaged');
  if (work.json) {
    const [node_id, cluster_id] =
      found.kind === 'node' ? [found.node, found.cluster] : [null, null];
    const running = found.kind === 'node' && found.pid !== null;
    const text = JSON.stringify({
      data_root: path,
      empty: found.kind === 'empty',
      node_id,
      cluster_id,
      running,
      ...(found.kind === 'damaged' && { damaged: true }),
    });
    return { ok, text: `${text}\n` };
  }
  const advice =
    ok || !work.requireEmpty
      ? ''
      : `If you no longer need the data, move it aside and check again: sudo mv ${path} ${path}.old\n`;
  return { ok, text: `${path}: ${sentenceFor(found)}\n${advice}` };
}

type Found =
  | { readonly kind: 'empty' | 'damaged' }
  | {
      readonly kind: 'node';
      readonly node: string;
      /** Null before the node belonged to one, and if only programs older than 0.3.0 ran here. */
      readonly cluster: string | null;
      readonly pid: number | null;
    }
  | { readonly kind: 'other'; readonly names: readonly string[] };

async function lookInto(path: string): Promise<Found> {
  const names = await readdir(path).catch((cause: NodeJS.ErrnoException) => {
    if (cause.code === 'ENOENT') return [];
    throw new StartError(`Cannot read \`${path}\`: ${sentenceOf(cause)}.`, {
      hint: "run the command with sudo: only root and the node's user can read the folder",
      cause,
    });
  });
  if (names.length === 0) return { kind: 'empty' };
  const disk = createSystemDisk();
  // A damaged identity is no node's. Whoever is to set the folder aside still needs its path.
  const identity = await readIdentity(disk, path).catch((error: unknown) => {
    if (error instanceof StartError) return 'damaged' as const;
    throw error;
  });
  if (identity === 'damaged') return { kind: identity };
  if (identity === null) return { kind: 'other', names };
  const { nodeId: node, clusterId: cluster } = identity;
  return { kind: 'node', node, cluster, pid: await runningPid(disk, path) };
}

function sentenceFor(found: Found): string {
  switch (found.kind) {
    case 'empty':
      return 'empty';
    case 'damaged':
      return 'node.json is damaged, so no node can start with this data. Keep the folder, and resync or restore the node';
    case 'node':
      return [
        `data of ${found.node}`,
        found.cluster === null ? '' : ` in cluster ${found.cluster.slice(0, 8)}`,
        found.pid === null ? '' : `, running as process ${found.pid}`,
      ].join('');
    case 'other':
      return `no node data, but ${found.names.length} files, such as ${found.names[0]}`;
  }
}
