// The exports of one cluster, as a node of any release lists them.
import { Failure, Refusal } from '../../cli/failure.ts';
import type { ProcessResult } from '../../cli/run-program.ts';

export type ExportRow = {
  readonly snapshot_id: string;
  readonly timestamp: number;
  /** Missing in the lists of older releases, which mix all clusters. */
  readonly cluster_id?: string | null;
  readonly cluster_epoch: number;
  readonly nodes: readonly string[];
  readonly missing_nodes: readonly string[];
  readonly restorable: boolean;
};

/** `run` calls `engram backup` on a node. `scope`: the options that limit its other commands to these exports. */
export async function listOwnExports(
  run: (words: readonly string[]) => Promise<ProcessResult>,
  source: string,
  {
    clusterId,
    nodes,
  }: { readonly clusterId: string | undefined; readonly nodes: readonly string[] },
): Promise<{ readonly rows: readonly ExportRow[]; readonly scope: readonly string[] }> {
  const list = ['list', '--source', source, '--json'];
  const scope = clusterId === undefined ? [] : ['--cluster-id', clusterId];
  const first = await run([...list, ...scope]);
  const isOld = first.code === 2 && first.err.includes('--cluster-id');
  const { code, out, err } = isOld ? await run(list) : first;
  if (code !== 0)
    throw new Failure('check-failed', `Could not list the backups in ${source}`, {
      details: err.trim().split('\n'),
    });
  const rows = JSON.parse(out) as readonly ExportRow[];
  const foreign = rows.find(
    (row) =>
      row.cluster_id === undefined &&
      ![...row.nodes, ...row.missing_nodes].some((node) => nodes.includes(node)),
  );
  if (foreign === undefined) return { rows, scope: isOld ? [] : scope };
  throw new Refusal(
    `refused: ${source} also has backups of ${foreign.nodes.join(', ')}, which may be another cluster`,
    {
      hint: 'the nodes’ release cannot tell clusters apart: upgrade it, or use a location for this cluster alone',
    },
  );
}
