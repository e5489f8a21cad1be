// Snapshots on the nodes of the model, and their exports.
import { Failure } from '../../../../ops/cli/failure.ts';
import { requireMajority } from './readings.ts';

export function takeSnapshot(site, description) {
  const { members, snapshots } = requireMajority(site);
  const id = `snap_${site.now}`;
  site.commit({ snapshots: [...snapshots, { id, description }] });
  const { history, entries } = site.leader.data;
  for (const node of members.filter((one) => site.isAlive(one)))
    site.hosts[node].data.snapshots.push({
      id,
      description,
      history,
      entries,
      at: site.now,
      members,
    });
  return id;
}

export function exportSnapshot(site, id) {
  const copies = new Map();
  site.backups.exports.set(id, copies);
  for (const node of requireMajority(site).members) {
    const { isOn, data } = site.hosts[node];
    const snapshot = isOn && data?.snapshots.find((one) => one.id === id);
    if (!snapshot) throw new Failure('check-failed', `${node} has no ${id}`);
    copies.set(node, { ...snapshot, isDamaged: false });
  }
}
