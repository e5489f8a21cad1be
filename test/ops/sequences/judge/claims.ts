// Property 1: what must be so when a command has exited with 0. Each function returns what is so instead.
import { procedures } from '../commands.ts';
import { listChanges, listMembers } from './truth.ts';

const unless = (isSo, fault) => (isSo ? [] : [fault]);
const findSnapshot = ({ text }) => /snap_[\d_]+/.exec(text)?.[0];

function eachMember({ after }, judge) {
  if (!after.members) return ['no node answers'];
  return listMembers(after).flatMap((node) => judge(after.hosts[node], node));
}

function allRun(facts, wanted, only) {
  return eachMember(facts, ({ release, link }, node) =>
    unless(
      (release === wanted && link === wanted) || node !== (only ?? node),
      `${node} runs ${release}, and links ${link}`,
    ),
  );
}

function isRestarted({ origin, after }, node) {
  const process = after.hosts[node]?.process;
  return unless(process && process !== origin.hosts[node].process, `${node} has not restarted`);
}

function isAlive({ after }, node) {
  const isSo = after.members?.[node] === 'alive' && after.hosts[node].process;
  return unless(isSo, `${node} is no living member`);
}

function isSeed(facts, node, wanted) {
  return eachMember(facts, ({ seeds }, other) =>
    unless(
      !seeds || other === node || seeds.includes(node) === wanted,
      `${other} has the seeds ${seeds}`,
    ),
  );
}

function isGone(facts, node) {
  const { after, output, everMembers } = facts;
  if (!everMembers.has(node)) return [`${node} has never been a member`];
  const { isEnabled } = after.hosts[node];
  const isWarned = /stays? off|does not answer/.test(output.text);
  return [
    ...unless(after.members && !(node in after.members), `${node} is still a member`),
    ...unless(isEnabled === false || isWarned, `${node} may start again, and nothing says so`),
    ...isSeed(facts, node, false),
  ];
}

function isCopied({ after, excused }) {
  const isExcused = listMembers(after).some((node) => excused.includes(node));
  return unless(after.isCopied || isExcused, 'a space lacks a copy');
}

function serveOneHistory(facts) {
  const without = facts.command.options.without?.split(',') ?? [];
  const histories = new Set();
  const down = eachMember(facts, ({ process, history }, node) => {
    if (without.includes(node)) return [];
    histories.add(history);
    return unless(process, `${node} does not answer`);
  });
  return [...down, ...unless(histories.size <= 1, 'the nodes are in different histories')];
}

const claims = {
  upgrade(facts) {
    const { command, output, after } = facts;
    const isFinal = after.version === command.options.to;
    return [
      ...allRun(facts, command.options.to, command.options.only),
      ...unless(isFinal || !command.options.finalize, 'the upgrade is not finalized'),
      ...unless(!isFinal || !/can still go back/.test(output.text), 'no node can go back'),
    ];
  },
  rollback: (facts) =>
    allRun(facts, facts.command.options.to ?? facts.origin.version ?? facts.after.version),
  finalize: (facts) =>
    eachMember(facts, ({ release = facts.after.version }, node) =>
      unless(release === facts.after.version, `${node} runs ${release}, which is not final`),
    ),
  backup: ({ output, after }) =>
    unless(after.exports[findSnapshot(output)], 'its export is not whole'),
  check: ({ output, after }) =>
    unless(
      output.lines.some((text) => after.exports[findSnapshot({ text })]),
      'it names no export that is whole',
    ),
  archive: (facts) =>
    eachMember(facts, (_host, node) =>
      unless(facts.after.archived.includes(node), `the log of ${node} is not in the archive`),
    ),
  prune({ command, origin, after, wayBack }) {
    const isAnywhere = (id, truth) =>
      id in truth.exports ||
      Object.values(truth.hosts).some((host) => host.snapshots?.includes(id));
    const isGone = isAnywhere(wayBack, origin) && !isAnywhere(wayBack, after);
    const kept = eachMember({ after }, ({ isOn, snapshots }, node) => {
      if (!isOn) return [];
      const all = [...new Set([...(origin.hosts[node].snapshots ?? []), ...snapshots])].toSorted();
      const wanted = all.slice(-command.options['keep-last']);
      return wanted.flatMap((id) => unless(snapshots.includes(id), `${node} has lost ${id}`));
    });

    return [...kept, ...unless(!isGone, `the way back, ${wayBack}, is gone`)];
  },
  'prune-exports': ({ origin, after }) =>
    unless(
      Object.values(after.exports).includes(true) || !Object.values(origin.exports).includes(true),
      'the last whole export is gone',
    ),
  restore(facts) {
    const { command, output, after, ledger, isContinued } = facts;
    const time = Number(command.options.to);
    // A run that only starts the restored nodes again may keep later writes, if it says so.
    const keepsWrites =
      isContinued && ledger.restoredTo === time && /writes since .* are kept/.test(output.text);
    return [
      ...serveOneHistory(facts),
      ...(keepsWrites ? [] : ledger.compareWithMoment(after, time)),
    ];
  },
  revert(facts) {
    const { command, origin, after, isContinued, output } = facts;
    const time = Number(command.options.to);
    const has = (truth) => listMembers(after).some((node) => truth.hosts[node].restoredTo === time);
    const isMoved = listChanges(origin, after).some(({ what }) => what === 'history');
    return [
      ...serveOneHistory(facts),
      ...unless(!has(after) || isMoved || isContinued, 'a node still has the restored data'),
      ...unless(has(origin) || isContinued || output.saysNothingToDo, 'there was no such restore'),
    ];
  },
  rotate(facts) {
    const { origin, after } = facts;
    const { secret: wanted } = after.hosts[listMembers(after)[0]] ?? {};
    return eachMember(facts, ({ secret, accepted }, node) => [
      ...unless(secret === wanted && !accepted, `${node} has other secrets`),
      ...unless(
        secret !== origin.hosts[node].secret || origin.hosts[node].accepted,
        `${node} has the old secret`,
      ),
      ...isRestarted(facts, node),
    ]);
  },
  restart: (facts) => isRestarted(facts, facts.command.nodes[0]),
  'restart-all': (facts) => eachMember(facts, (_host, node) => isRestarted(facts, node)),
  add: (facts) => [
    ...isAlive(facts, facts.command.nodes[0]),
    ...isSeed(facts, facts.command.nodes[0], true),
  ],
  remove: (facts) => [...isGone(facts, facts.command.nodes[0]), ...isCopied(facts)],
  replace: (facts) => [
    ...isGone(facts, facts.command.nodes[0]),
    ...isAlive(facts, facts.command.nodes[1]),
    ...isCopied(facts),
  ],
  rebuild: (facts) => [...isAlive(facts, facts.command.nodes[0]), ...isCopied(facts)],
  deploy: (facts) => facts.command.nodes.flatMap((node) => isAlive(facts, node)),
};

/** `origin` is the truth from before the first attempt at this work, and `isContinued` says that this is a later one. */
export function listFalseClaims(facts) {
  const { command, output, origin, after, isContinued } = facts;
  const isIdle =
    procedures.includes(command.name) && !isContinued && listChanges(origin, after).length === 0;
  return [
    ...(claims[command.name]?.(facts) ?? []),
    ...unless(!isIdle || output.saysNothingToDo, 'it has done nothing, and does not say so'),
  ];
}
