/** The snapshot from before an upgrade is the only way back after finalizing it, so no pruning removes the newest one. */

const upgradeDescription = 'before the upgrade';

export function isBeforeUpgrade(description: string | null): boolean {
  return description?.startsWith(upgradeDescription) === true;
}
