/** `engram backup check`: the snapshot that a restore would use, and how far its archived logs reach. */
import type { ExportedSnapshot } from '../../backup/exported.ts';
import { momentText } from '../moment.ts';
import type { BackupWork } from './arguments.ts';
import type { BackupOutput } from './edges.ts';
import type { Backups, Choice } from './restorable.ts';

export async function checkBackups(
  { untilMs, json }: Extract<BackupWork, { kind: 'backup-check' }>,
  backups: Backups,
  isShared: boolean,
): Promise<BackupOutput> {
  const choice = await backups.choose(untilMs, isShared);
  const reach = choice.chosen?.reach;
  const ok = untilMs === null ? reach?.isBroken === false : reach?.problem === null;
  const text = json ? JSON.stringify(toJson(choice, backups), null, 2) : describe(choice, backups);
  return { ok, text: `${text}\n` };
}

function toJson({ chosen, passedOver, faults }: Choice, backups: Backups) {
  const identify = ({ snapshot, cutMs }: ExportedSnapshot) => ({
    snapshot_id: snapshot,
    cut_ms: cutMs,
  });
  return {
    chosen: chosen && {
      ...identify(chosen.one),
      cluster_id: chosen.one.manifest.cluster_id,
      cluster_epoch: chosen.one.clusterEpoch,
      present_history: backups.standingOf(chosen.one) === 'present',
      nodes: chosen.one.manifest.nodes,
      holders: chosen.reach.holders ?? chosen.one.manifest.nodes,
      missing_nodes: chosen.one.missingNodes,
      reach_ms: chosen.reach.toMs,
      logs_broken: chosen.reach.isBroken,
      problem: chosen.reach.problem,
    },
    passed_over: passedOver.map(({ one, verdict }) => ({ ...identify(one), ...verdict })),
    faults,
    highest_epoch: backups.highestEpoch,
  };
}

function describe({ chosen, passedOver, faults }: Choice, backups: Backups): string {
  const lines = [
    ...passedOver.map(
      ({ one, verdict }) => `${one.snapshot} cannot be restored: ${verdict.faults[0]}`,
    ),
    ...faults,
  ];
  if (chosen === null) return [...lines, 'No snapshot can be restored'].join('\n');
  const { one, reach } = chosen;
  const moments =
    reach.toMs > one.cutMs
      ? `any moment from ${momentText(one.cutMs)} to ${momentText(reach.toMs)}`
      : `its own moment, ${momentText(one.cutMs)}`;
  lines.push(`${one.snapshot} can be restored to ${moments}`);
  if (reach.problem !== null) lines.push(reach.problem);
  if (reach.isBroken)
    lines.push('Later writes were archived, but their logs are missing or damaged');
  if (backups.standingOf(one) === 'earlier') lines.push('It was taken before the last restore');
  return lines.join('\n');
}
