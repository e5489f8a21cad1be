/** The text of `engram data --inspect`. The functions are pure. */
import type { CopyReport, Inspection, LogPosition } from '../../contract/data-report.ts';
import { clusterEpochText } from '../../model/cluster-epoch.ts';
import { damagedDataHint } from '../../node/disk/storage.ts';

export function describeInspection(inspection: Inspection): readonly string[] {
  const { problem, last_write_ms: lastWrite, groups } = inspection;
  const history = `History: ${describeHistory(inspection)}`;
  if (problem !== null)
    return [history, `A node cannot start from this data: ${problem}`, `hint: ${damagedDataHint}`];
  return [
    history,
    `Last write: ${lastWrite === null ? 'none' : formatTime(lastWrite)}`,
    ...groups.map(describeCopy),
    'A node can start from this data',
  ];
}

function describeHistory({ cluster_epoch: number, recovery, restore }: Inspection): string {
  const epoch = `cluster epoch ${clusterEpochText({ number, recovery })}`;
  if (restore === null) return epoch;
  const { restored_at_ms: at, snapshot_id: snapshot, until_ms: until, previous_path } = restore;
  const target = until === null ? '' : ` to ${formatTime(until)}`;
  const earlier = previous_path === null ? '' : `; the earlier data was moved to ${previous_path}`;
  return `${epoch}, restored at ${formatTime(at)} from ${snapshot}${target}${earlier}`;
}

function describeCopy({ group, voters, last, commit, filling }: CopyReport): string {
  const positions = `last entry ${formatPosition(last)}, committed ${formatPosition(commit)}`;
  return `  ${group}: ${positions}, voters ${voters.join(', ') || 'not known yet'}${filling ? ', still filling' : ''}`;
}

function formatPosition({ epoch, sequence }: LogPosition): string {
  return `${sequence} (epoch ${epoch})`;
}

function formatTime(wallMs: number): string {
  return new Date(wallMs).toISOString();
}
