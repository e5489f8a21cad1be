/** `engram data`: which node's data is on this host. To be run before a node is started there. */
import { readdir } from 'node:fs/promises';
import type { DataSummary } from '../../contract/data-report.ts';
import { StartError, sentenceOf } from '../../errors.ts';
import { createSystemDisk } from '../../io/system-disk.ts';
import { readIdentity } from '../../node/disk/identity.ts';
import { runningPid } from '../../node/disk/running.ts';
import { damagedDataHint } from '../../node/disk/storage.ts';
import type { BackupEdges, BackupOutput } from '../backup/edges.ts';
import type { DataWork } from './arguments.ts';
import { describeInspection } from './describe.ts';
import { inspectData } from './inspect.ts';
import { findDataRoot } from './root.ts';

export async function runData(work: DataWork, { env }: BackupEdges): Promise<BackupOutput> {
  const path = await findDataRoot(work.config, env);
  const found = await lookInto(path);
  const inspection = work.inspect ? await inspectData(path, pidOf(found)) : undefined;
  const isDamaged = found.kind === 'damaged' || Boolean(inspection?.problem);
  const ok = found.kind === 'empty' || (!work.requireEmpty && !isDamaged);
  if (work.json) {
    const summary: DataSummary = {
      data_root: path,
      empty: found.kind === 'empty',
      node_id: found.kind === 'node' ? found.node : null,
      cluster_id: found.kind === 'node' ? found.cluster : null,
      running: pidOf(found) !== null,
      ...(isDamaged && { damaged: true }),
    };
    return { ok, text: `${JSON.stringify({ ...summary, ...inspection })}\n` };
  }
  const lines = [`${path}: ${sentenceFor(found)}`];
  if (inspection !== undefined && found.kind !== 'empty')
    lines.push(...describeInspection(inspection));
  else if (isDamaged) lines.push(`hint: ${damagedDataHint}`);
  if (!ok && work.requireEmpty)
    lines.push(
      `If you no longer need the data, move it aside and check again: sudo mv ${path} ${path}.old`,
    );
  return { ok, text: `${lines.join('\n')}\n` };
}

function pidOf(found: Found): number | null {
  return found.kind === 'node' ? found.pid : null;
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
      return 'node.json is damaged, so no node can start with this data';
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
