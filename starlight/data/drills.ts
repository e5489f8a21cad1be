// The results of drills that the site shows.
import { type DrillResult, readDrills } from '../../runner/index.ts';

export { type DrillResult, drillsPath, readDrills } from '../../runner/index.ts';

/** For each alert, the drill of this checkout if it has run one, else the shipped result. */
export function readLastDrills(
  root: string,
  shippedFile: string | undefined,
): readonly DrillResult[] {
  const shipped = shippedFile === undefined ? [] : readDrills(root, shippedFile);
  const all = [...shipped, ...readDrills(root)];
  return [...new Map(all.map((drill) => [drill.alert, drill])).values()];
}
