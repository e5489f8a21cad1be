// Partitions for the tests of the sides and of the freeze.

/** Nodes that see each other. `sees` has others that they count as alive, with the start time that they know. */
export function sideOf(
  ids,
  { voters = ids, clusterId = 'ours', sees = {}, isFrozen = false } = {},
) {
  const starts = { ...Object.fromEntries(ids.map((id) => [id, 1])), ...sees };
  const listed = voters.map((id) => ({
    id,
    state: id in starts ? 'alive' : 'dead',
    startedAt: starts[id] ?? null,
  }));
  const hasMajority = 2 * Object.keys(starts).length > voters.length;
  return ids.map((id) => ({ id, clusterId, hasMajority, isFrozen, voters: listed }));
}

const three = ['a', 'b', 'c'];
const five = [...three, 'd', 'e'];

/** The nodes that answer in each incident. */
export const incidents = {
  whole: sideOf(three),
  cutOff: [...sideOf(['a', 'b'], { voters: three }), ...sideOf(['c'], { voters: three })],
  unnoticed: [
    ...sideOf(three, { voters: five }),
    ...sideOf(['d', 'e'], { voters: five, sees: { c: 1 } }),
  ],
  copied: [
    ...sideOf(three, { voters: five }),
    ...sideOf(['d', 'e'], { voters: five, sees: { c: 2 } }),
  ],
  twoClusters: [...sideOf(['a', 'b'], { voters: three }), ...sideOf(['c'], { clusterId: 'new' })],
  outnumbered: [...sideOf(['a'], { voters: three }), ...sideOf(['b', 'c'], { clusterId: 'new' })],
  twoRemain: sideOf(['a', 'b'], { voters: five }),
};

export function listSilent(nodes) {
  const voters = new Set(nodes.flatMap((node) => node.voters.map(({ id }) => id)));
  const silent = [...voters].filter((id) => !nodes.some((node) => node.id === id));
  return silent.map((id) => ({ id, reason: 'connection refused' }));
}
