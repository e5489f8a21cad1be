// What a world shows when it is looked at without the product's help.
//
// hosts      for each name: isOn, process, release, link, isEnabled, isDrained, secret, accepted, seeds, mark, history,
//            restoredTo, log, snapshots. Only a node that has come up has a process and a release.
// members    the state of each node, as the cluster lists it. It is undefined if no node answers, and so is `version`.
// writes     what the primaries hold. It is undefined if a space has no primary.
// isCopied   every space has all its copies, and they are equal
// exports    for each exported snapshot, whether any whole copy of it is left
// archived   the nodes whose present log is in the archive

const lasting = ['link', 'isEnabled', 'isDrained', 'secret', 'accepted', 'seeds', 'history', 'log'];

export function listMembers(truth) {
  return Object.keys(truth.members ?? {}).toSorted();
}

export function listMarks(truth) {
  return Object.entries(truth.hosts).flatMap(([node, { mark }]) =>
    mark ? [`${node} is marked for '${mark}'`] : [],
  );
}

/** Every difference but that of the marks, as `what` has changed, on which `node`, and `to` what. */
export function listChanges(before, after) {
  const changes = [];
  for (const [node, now] of Object.entries(after.hosts)) {
    const then = before.hosts[node];
    if (!then.isOn || !now.isOn) continue;
    for (const what of [...lasting, 'process'])
      if (`${then[what]}` !== `${now[what]}`) changes.push({ what, node, to: now[what] });
    if (then.history === now.history && then.log === now.log)
      for (const id of then.snapshots)
        if (!now.snapshots.includes(id)) changes.push({ what: 'snapshots', node, to: `no ${id}` });
  }
  for (const id of Object.keys(before.exports))
    if (!(id in after.exports)) changes.push({ what: 'exports', to: `no ${id}` });
  if (!before.writes || !after.writes) return changes;
  if (before.version !== after.version) changes.push({ what: 'version', to: after.version });
  for (const node of Object.keys(after.hosts))
    if (node in before.members !== node in after.members)
      changes.push({ what: 'membership', node, to: node in after.members });
  return changes;
}

export function describeChange({ what, node, to }) {
  return `${what}${node ? ` of ${node}` : ''} is now ${to}`;
}

/** What keeps the cluster from being healthy. `excused` are the nodes that the sequence itself has taken down. */
export function listAilments(truth, excused = []) {
  if (!truth.members) return ['no node answers'];
  const members = listMembers(truth);
  const expected = members.filter((node) => !excused.includes(node));
  const ailments = expected.flatMap((node) => {
    const { process, isDrained, release, link } = truth.hosts[node];
    if (!process || truth.members[node] !== 'alive') return [`${node} is not alive`];
    if (release !== link) return [`${node} runs ${release}, and would start with ${link}`];
    return isDrained ? [`${node} is drained`] : [];
  });
  if (new Set(expected.map((node) => truth.hosts[node].history)).size > 1)
    ailments.push('the nodes are in different histories');
  if (expected.length === members.length && !(truth.isCopied && truth.writes))
    ailments.push('a space lacks a copy');
  return ailments;
}
