/** Paths of the files in a node's data directory. */

export type DataFolder = {
  readonly root: string;
  /** Segments of the write-ahead log, and nothing else. */
  readonly wal: string;
  readonly checkpoints: string;
  /** Segments that a checkpoint replaces, kept for point-in-time recovery. */
  readonly archive: string;
};

export function dataFolder(root: string): DataFolder {
  return {
    root,
    wal: `${root}/wal`,
    checkpoints: `${root}/checkpoints`,
    archive: `${root}/wal-archive`,
  };
}
