/** From the recovered state of a group to what `engram data --inspect` says about it. The functions are pure. */
import type { CopyReport, EpochStart } from '../../contract/data-report.ts';
import { entryTypes } from '../../model/entry.ts';
import { catalogGroup, type GroupId } from '../../model/ids.ts';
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

/**
 * By the clock of the primary that took it. The entries that an election or the catalog writes do not count, because a
 * mere start adds those. Null if there is none.
 */
export function findLastWrite(states: ReadonlyMap<GroupId, PersistentState>): number | null {
  const stamps = [...states].map(([group, { base, entries }]) => {
    if (group === catalogGroup) return 0;
    const write = entries.findLast(({ type }) => type !== entryTypes.checkpoint);
    return (write ?? base).hlc?.wallMs ?? 0;
  });
  const newest = Math.max(0, ...stamps);
  return newest === 0 ? null : newest;
}
