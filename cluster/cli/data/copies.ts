/** From the recovered state of a group to what `engram data --inspect` says about it. The functions are pure. */
import type { CopyReport, EpochStart } from '../../contract/data-report.ts';
import type { GroupId } from '../../model/ids.ts';
import { Log } from '../../replication/log.ts';
import type { PersistentState } from '../../replication/state.ts';

export function reportCopy(group: GroupId, state: PersistentState): CopyReport {
  const log = new Log(state.base, state.entries);
  const { epoch, sequence } = log.last;
  // A replica may know of a commit that its own log does not reach yet.
  const committed = Math.max(log.base.sequence, Math.min(state.commit, sequence));
  return {
    group,
    voters: log.copies.voters,
    last: { epoch, sequence },
    commit: { epoch: log.epochAt(committed) ?? epoch, sequence: committed },
    filling: state.hardState.filling === true,
    epochs: listEpochs(state),
  };
}

function listEpochs({ base, entries }: PersistentState): readonly EpochStart[] {
  const starts: EpochStart[] = [
    { epoch: base.position.epoch, sequence: base.position.sequence, began_ms: null },
  ];
  for (const { epoch, sequence, hlc } of entries) {
    if (epoch !== starts.at(-1)?.epoch) starts.push({ epoch, sequence, began_ms: hlc.wallMs });
  }
  return starts;
}

/** By the clock of the primary that took it. Null if no group has an entry. */
export function findLastWrite(states: readonly PersistentState[]): number | null {
  const stamps = states.map(({ base, entries }) => (entries.at(-1) ?? base).hlc?.wallMs ?? 0);
  const newest = Math.max(0, ...stamps);
  return newest === 0 ? null : newest;
}
