// The symptoms that a rolling upgrade explains. The functions are pure.
import { conditions } from '../../checks/condition/alerts.ts';
import { findGauges } from '../../checks/condition/gauges.ts';
import type { Look } from '../../checks/condition/look.ts';
import { listLabel } from '../../checks/condition/metrics.ts';
import type { Symptom } from '../../checks/condition/symptom.ts';

/**
 * The restarts of an upgrade slow operations down, and fill the last minute. One that has stalled is no excuse. The
 * looks say which nodes are catching up, because a node may have restarted since doctor examined its host.
 *
 * Once it is finalized, only `recentVersions` shows the upgrade. It then explains an alert's slow minute and nothing else.
 */
export function followsUpgrade(
  { kind, node, alert = '' }: Symptom,
  looks: readonly Look[],
  clusterVersion: string | null,
  recentVersions: readonly string[] = [],
): boolean {
  const versions = looks
    .flatMap(({ readings }) => readings)
    .flatMap(({ metrics }) => listLabel(metrics, 'engram_build_info', 'version'));
  const isSlow = kind === 'reads' || kind === 'writes';
  const seen = isSlow && alert ? [...versions, ...recentVersions] : versions;
  if (seen.every((one) => one === (clusterVersion ?? seen[0]))) return false;
  const restarted = looks.flatMap(findGauges).filter((one) => one.kind === 'restarted');
  if (isSlow || conditions[alert]?.now) return restarted.length > 0;
  return (kind === 'copies' || kind === 'lag') && restarted.some((one) => one.node === node);
}
