// Tells from the names and times of a node's files whether its log is worth reading. The function is pure.

type File = { readonly record: number; readonly bornAt: number; readonly changedAt: number };

/** A node moves its old segments away within this time after it has written a checkpoint. */
const trimSeconds = 5;

/**
 * Whether the log may not read back. It takes lines of `stat -c '%W %Y %n'`. A false alarm only costs the time of
 * reading the log, which then decides.
 */
export function isLogSuspect(lines: readonly string[]): boolean {
  const listFiles = (pattern: RegExp): readonly File[] =>
    lines.flatMap((line) => {
      const [, born, changed, name = ''] = /^(\S+) (\d+) (.*)$/.exec(line) ?? [];
      const found = pattern.exec(name);
      if (found === null) return [];
      const record = Number.parseInt(found[1] ?? '0', 16);
      return { record, bornAt: Number(born) || 0, changedAt: Number(changed) };
    });
  const [folder] = listFiles(/^wal$/);
  const segments = listFiles(/^wal\/wal-([0-9a-f]{16})\.log$/);
  const checkpoint = listFiles(/^checkpoints\/checkpoint-([0-9a-f]{16})\.jsonl$/).at(-1);
  const [first, last] = [segments[0], segments.at(-1)];
  if (folder === undefined || first === undefined || last === undefined) return true;
  if (first.record > (checkpoint?.record ?? 0) + 1) return true;
  // Not every file system knows when a file was created. A segment begins after the last write to the one before.
  const lastBegunAt = last.bornAt || segments.at(-2)?.changedAt;
  if (lastBegunAt === undefined) return false;
  // The node changes the folder only for a new segment or after a checkpoint, and writes only to its last segment.
  const ownChangeAt = Math.max(lastBegunAt, checkpoint?.changedAt ?? 0) + trimSeconds;
  return [folder, ...segments.slice(0, -1)].some(({ changedAt }) => changedAt > ownChangeAt);
}
