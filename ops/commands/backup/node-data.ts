// What a node's data directory and the folders beside it say about restores. It works with any release.
import * as z from 'zod';
import { parseFields } from '../../client/host-data.ts';
import type { NodeData, Restore } from '../../procedures/backup/state.ts';

export const podDataRoot = '/var/lib/engram/data';

/** For `sh -c`, with the data directory as `$1`. Prints one line for each folder, with tabs between its fields. */
export const readFoldersScript = `for folder in "$1" "$1".before-restore-* "$1".restor*; do
  [ -d "$folder" ] || continue
  printf '%s\\t%s\\t%s' "$1" "$folder" "$(ls "$folder/wal" 2> /dev/null | head -n 1)"
  for file in node.json restored.json; do printf '\\t'; cat "$folder/$file" 2> /dev/null | tr -d '\\n\\t'; done
  echo
done`;

const storedRecord = z.object({
  until_ms: z.number().nullable(),
  previous_epoch: z.number(),
  cluster_epoch: z.number(),
  restored_at_ms: z.number(),
  previous_folder: z.string().nullish(),
  snapshot: z.object({
    snapshot_id: z.string(),
    time: z.object({ wallMs: z.number() }),
    groups: z.array(z.object({ voters: z.array(z.string()) })),
  }),
});

type Folder = {
  /** What follows the name of the data directory. It is empty for that directory itself. */
  readonly suffix: string;
  readonly hasLog: boolean;
  readonly identity: Readonly<Record<string, unknown>>;
  readonly record: z.infer<typeof storedRecord> | undefined;
};

export function parseNodeData(node: string, isRunning: boolean, text: string): NodeData {
  const folders = text.split('\n').filter(Boolean).map(parseFolder);
  const placed = folders.find(({ suffix }) => suffix === '');
  const moved = placed ? undefined : findMoved(folders);
  const current = placed ?? (moved && findPrevious(moved, folders));
  const { cluster_id: clusterId, cluster_epoch: epoch, recovery } = current?.identity ?? {};
  const number = typeof epoch === 'number' ? epoch : 0;
  return {
    node,
    isRunning,
    clusterId: typeof clusterId === 'string' ? clusterId : undefined,
    epoch: number,
    history: recovery ? `${number}-${recovery}` : `${number}`,
    hasStarted: current?.hasLog === true,
    isSwapping: moved !== undefined,
    restores: listRestores(placed ?? moved, folders),
    reverted: folders
      .filter(({ suffix }) => suffix.startsWith('.restored'))
      .flatMap((folder) => listRestores(folder, folders).slice(0, 1)),
  };
}

function parseFolder(line: string): Folder {
  const [root = '', path = '', log = '', identity = '', record = ''] = line.split('\t');
  return {
    suffix: path.slice(root.length),
    hasLog: log !== '',
    identity: parseFields(identity),
    record: storedRecord.safeParse(parseFields(record)).data,
  };
}

/** Between the two renames of a restore or a revert, only the restored folder and the one before it exist. */
function findMoved(folders: readonly Folder[]): Folder | undefined {
  const restoredAt = ({ record }: Folder): number => record?.restored_at_ms ?? 0;
  return folders
    .filter((folder) => folder.suffix.startsWith('.restor') && findPrevious(folder, folders))
    .toSorted((left, right) => restoredAt(right) - restoredAt(left))[0];
}

function findPrevious({ record }: Folder, folders: readonly Folder[]): Folder | undefined {
  if (record === undefined || record.previous_folder === null) return undefined;
  // Older releases do not record the name, which they derive from the time.
  const time = new Date(record.restored_at_ms).toISOString().replaceAll(/[-:]|\.\d+/g, '');
  const name = record.previous_folder ?? `.before-restore-${time}`;
  return folders.find(
    ({ suffix }) => suffix.startsWith('.before-restore-') && name.endsWith(suffix),
  );
}

function listRestores(folder: Folder | undefined, folders: readonly Folder[]): readonly Restore[] {
  if (folder?.record === undefined) return [];
  const { record } = folder;
  const previous = findPrevious(folder, folders);
  // A node that has started with an empty directory leaves a folder, but no cluster's data.
  const hasData = previous?.hasLog === true && previous.identity['cluster_id'] !== null;
  let earlierData: Restore['earlierData'] = hasData ? 'kept' : 'none';
  if (previous === undefined && record.previous_folder !== null) earlierData = 'gone';
  const restore = {
    epoch: record.cluster_epoch,
    momentMs: record.until_ms ?? record.snapshot.time.wallMs,
    snapshot: record.snapshot.snapshot_id,
    nodes: [...new Set(record.snapshot.groups.flatMap(({ voters }) => voters))],
    previousEpoch: record.previous_epoch,
    earlierData,
  };
  const others = folders.filter((other) => other !== folder);
  return [restore, ...listRestores(previous, others)];
}
