// Findings from the nodes' disks: who is in another history, who could not start again, and who has the newest data.
import { joinNames } from '../../../../host/index.ts';
import { docsUrl } from '../../../cli/docs.ts';
import type { History } from '../../../client/disks.ts';
import {
  byLastWrite,
  findCopy,
  findMajorityWithout,
  holds,
  listCopies,
  type NodeDisk,
} from '../../../procedures/restart/logs.ts';
import type { Facts, NodeFacts } from '../facts.ts';
import { findLogDamage } from './data.ts';
import { type Finding, finding, list, on } from './finding.ts';
import { findRebuildObstacle } from './rebuild.ts';
import { findMark } from './situation.ts';

const halfRestoreUrl = `${docsUrl}/operations/distributed-backup-restore/point-in-time-recovery/#if-a-restore-is-half-done`;

export function diskFindings(facts: Facts): readonly Finding[] {
  return [...checkHistories(facts), ...checkDamage(facts)];
}

export function readHistory({ disk, host }: NodeFacts): History | undefined {
  return disk?.kind === 'data' ? disk.history : host?.data?.history;
}

/** The nodes of the operator's cluster by their last restore, the latest first. A new node belongs to no cluster yet. */
export function groupByHistory({
  nodes,
  expectedCluster,
}: Facts): readonly (readonly NodeFacts[])[] {
  const known = nodes.flatMap((node) => {
    const history = readHistory(node);
    const isOwn = history?.cluster && history.cluster === (expectedCluster ?? history.cluster);
    return isOwn ? { node, ...history } : [];
  });
  const newestFirst = known.toSorted((a, b) => b.epoch - a.epoch);
  const groups = Map.groupBy(newestFirst, ({ epoch, recovery }) => `${epoch}-${recovery}`);
  return [...groups.values()].map((group) => group.map(({ node }) => node));
}

/** A restore under a maintenance mark is the business of the person who has set it. */
function checkHistories(facts: Facts): readonly Finding[] {
  const groups = groupByHistory(facts);
  const all = groups.flat();
  const [first] = all;
  if (first === undefined || groups.length < 2) return [];
  if (all.some((node) => findMark(node, facts) !== undefined)) return [];
  return [
    finding('histories-differ', 'critical', null, {
      evidence: [
        'A restore is half done, so these nodes refuse each other:',
        ...groups.flatMap((group) => describeHistory(group, facts.at)),
        'Empty or rebuild no node: one that was left out may have the only copy of the later writes',
        `Finish the restore, or take it back: ${halfRestoreUrl}`,
      ],
      command: showInspection(first),
      affects: all.map(({ id }) => id),
    }),
  ];
}

function describeHistory(group: readonly NodeFacts[], now: number): readonly string[] {
  const names = list(group.map(({ id }) => id));
  const { epoch = 0 } = (group[0] && readHistory(group[0])) ?? {};
  const disks = group.flatMap(({ id, disk }) => (disk?.kind === 'data' ? { id, ...disk } : []));
  const lastWrite = Math.max(0, ...disks.map(({ lastWriteMs }) => lastWriteMs ?? 0));
  const written = lastWrite === 0 ? '' : `; last write at ${formatTime(lastWrite, now)}`;
  const restore = disks.find((disk) => disk.restore)?.restore;
  if (restore === undefined)
    return [`${names}: ${epoch === 0 ? 'never restored' : `in cluster epoch ${epoch}`}${written}`];
  const { restored_at_ms: at, snapshot_id: snapshot, until_ms: until } = restore;
  const target = until === null ? '' : ` to ${formatTime(until, now)}`;
  const places = disks.flatMap(({ id, restore: own }) =>
    own?.previous_path ? `${id}:${own.previous_path}` : [],
  );
  return [
    `${names}: restored at ${formatTime(at, now)} from ${snapshot}${target}, cluster epoch ${epoch}${written}`,
    ...(places.length === 0
      ? []
      : [`The earlier data was moved to a before-restore folder: ${list(places)}`]),
  ];
}

/** Rebuilding helps one node. Damage on several hosts has a common cause, which a person must stop first. */
function checkDamage(facts: Facts): readonly Finding[] {
  const { nodes } = facts;
  const running = nodes.flatMap((node) =>
    node.api.health !== null && node.disk?.kind === 'damaged'
      ? { node, reason: node.disk.reason }
      : [],
  );
  const down = nodes.filter((node) => findLogDamage(node) !== undefined);
  const [first] = running;
  if (first === undefined) return [];
  const { node, reason } = first;
  const command = showInspection(node);
  const affects = nodes.map(({ id }) => id);
  if (running.length + down.length === 1) {
    const evidence = [
      'It runs, but could not start again from its disk. Do not restart it',
      reason,
    ];
    return [finding('log-damaged', 'warning', node, { evidence, command, affects })];
  }
  const names = list(running.map((one) => one.node.id));
  const obstacle = findRebuildObstacle((down[0] ?? node).id, facts);
  return [
    finding('disks-damaged', 'critical', null, {
      evidence: [
        down.length === 0
          ? undefined
          : `Down, with data that does not read back: ${list(down.map(({ id }) => id))}`,
        `Still running, but could not start again from the disk: ${names}. Restart no node`,
        `${node.id}: ${reason}`,
        obstacle === undefined
          ? 'Stop what has damaged the data. Then run `engram-ops node rebuild` for one node at a time, a node that is down first'
          : `Stop what has damaged the data, and rebuild no node: ${obstacle}`,
      ],
      command,
    }),
  ];
}

/** Of several stopped nodes, the one with the newest data comes first, because a page starts the first one. */
export function putNewestFirst(findings: readonly Finding[], facts: Facts): readonly Finding[] {
  const disks = facts.nodes
    .flatMap(({ id, disk }) => (disk?.kind === 'data' ? { node: id, disk } : []))
    .sort(byLastWrite);
  if (disks.length < 2 || groupByHistory(facts).length > 1) return findings;
  const behind = disks.filter((one) => disks.some((other) => lacksEntriesOf(one, other)));
  const isStop = ({ code }: Finding) => code === 'service-stopped';
  if (behind.length === 0) return findings;
  const newest = disks.filter((one) => !behind.includes(one));
  const order = [...newest, ...behind].map(({ node }) => node);
  const rank = ({ node }: Finding) =>
    order.includes(node ?? '') ? order.indexOf(node ?? '') : order.length;
  const setBack = describeSetBack(disks);
  const lines = [describeAges(newest, behind, facts.at), ...setBack];
  const stops = findings
    .filter(isStop)
    .toSorted((one, other) => rank(one) - rank(other))
    .map((one) => ({ ...one, evidence: [...one.evidence, ...lines] }));
  // The fix of the first finding may start a node too, so the warning cannot wait for a later one.
  const others = findings
    .filter((one) => !isStop(one))
    .map((one) => ({
      ...one,
      evidence: [...one.evidence, ...(one.severity === 'critical' ? setBack : [])],
    }));
  return [...others, ...stops];
}

/** Only committed entries count here, because every crash may leave one that nobody else has. */
export function lacksEntriesOf(one: NodeDisk, other: NodeDisk): boolean {
  return listCopies(other).some((source) => {
    const copy = findCopy(one, source.group);
    return copy !== undefined && !holds(copy, source, source.commit.sequence);
  });
}

function describeAges(
  newest: readonly NodeDisk[],
  behind: readonly NodeDisk[],
  now: number,
): string {
  const describe = ({ node, disk }: NodeDisk) =>
    disk.kind === 'data' && disk.lastWriteMs !== null
      ? `${node} (last write at ${formatTime(disk.lastWriteMs, now)})`
      : node;
  const older = list(behind.map(describe));
  if (newest.length === 0) return `No node has all writes: ${older}`;
  return `Newest data: ${list(newest.map(describe))}. Behind: ${older}`;
}

/** Every majority has every committed write, unless a disk has lost some. */
function describeSetBack(disks: readonly NodeDisk[]): readonly string[] {
  for (const holder of disks) {
    for (const copy of listCopies(holder)) {
      const majority = findMajorityWithout(disks, copy, copy.commit.sequence);
      if (majority === undefined) continue;
      return [
        `A disk was set back: ${joinNames(majority)} would form a majority without writes that ${holder.node} has committed. Start nodes only with \`engram-ops node restart\``,
      ];
    }
  }
  return [];
}

function showInspection(node: NodeFacts): string {
  const words = ['engram', 'data', '--inspect'];
  return node.pod ? on(node, ...words) : on(node, 'sudo', ...words);
}

/** In UTC, and with the date unless that is today's. */
export function formatTime(at: number, now: number): string {
  const [text, today] = [new Date(at).toISOString(), new Date(now).toISOString().slice(0, 10)];
  return `${text.startsWith(today) ? '' : `${text.slice(0, 10)} `}${text.slice(11, 19)}`;
}
