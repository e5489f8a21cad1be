import type { Disk } from '../../io/disk.ts';

/** Reads as it is, and drops what a start would write. `beforeAppend` may reject a file that a start could not open. */
export function withoutWrites(disk: Disk, beforeAppend?: (path: string) => Promise<void>): Disk {
  const nothing = async (): Promise<void> => undefined;
  return {
    ...disk,
    makeDirectory: nothing,
    rename: nothing,
    remove: nothing,
    truncate: nothing,
    syncDirectory: nothing,
    async openAppend(path) {
      await beforeAppend?.(path);
      return { path, append: nothing, appendDurably: nothing, datasync: nothing, close: nothing };
    },
  };
}
