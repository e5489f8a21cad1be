// The cluster epoch of a restore that may have been interrupted. Pure.

export type HostEpoch = {
  readonly epoch: number;
  /** Its data comes from a restore to the wanted snapshot and time. */
  readonly isRestored: boolean;
  /** A node has run on this data. */
  readonly hasStarted: boolean;
};

/** `isDone`: every host is restored; doing it again would drop the writes since. */
export function planEpoch(
  hosts: readonly HostEpoch[],
  ofSnapshot: number,
): { readonly epoch: number; readonly isDone: boolean } {
  const highest = Math.max(ofSnapshot, ...hosts.map(({ epoch }) => epoch));
  const newest = hosts.filter(({ epoch }) => epoch === highest);
  const isBegun = newest.length > 0 && newest.every(({ isRestored }) => isRestored);
  const isDone = isBegun && newest.length === hosts.length;
  const continues = isBegun && newest.every(({ hasStarted }) => !hasStarted);
  return { epoch: isDone || continues ? highest : highest + 1, isDone };
}
