// In which order stopped nodes may start. The functions are pure.
//
// Any majority has every committed write, as long as no disk has lost one. A disk that was set back to a snapshot, or
// restored, breaks that rule without knowing it, and only a comparison with the other disks shows it.
import { joinNames } from '../../../host/index.ts';
import { isMajority } from '../../checks/restart/majority.ts';
import type { Copy } from '../../client/disks.ts';
import {
  byLastWrite,
  catalog,
  findCopy,
  findHistory,
  findMajorityWithout,
  holds,
  isAhead,
  isSameHistory,
  listCopies,
  type NodeDisk,
  nameGroup,
} from './logs.ts';

export type SurveyedNode = NodeDisk & {
  /** `stopped`: nothing is known to keep it from starting. `held`: it crashes, is masked or marked, or has no login. */
  readonly state: 'running' | 'stopped' | 'held';
};

export type DiskSurvey = {
  /** All nodes, the one that is to start included. */
  readonly nodes: readonly SurveyedNode[];
  /** The groups that have a primary now. */
  readonly led: readonly string[];
};

/** Entries that `holder` has, and that the nodes of `majority` would go on without. */
export type Loss = {
  readonly holder: string;
  readonly group: string;
  readonly majority: readonly string[];
};

export function describeLoss({ holder, group, majority }: Loss): string {
  return `${holder} has writes to ${nameGroup(group)} that ${joinNames(majority)} lack`;
}

/** Leaves out the nodes of other histories, with which the node exchanges nothing. */
function selectPeers(own: SurveyedNode, { nodes }: DiskSurvey): readonly SurveyedNode[] {
  const history = findHistory(own);
  return nodes.filter((other) => {
    const theirs = findHistory(other);
    if (other.node === own.node) return false;
    return history === undefined || theirs === undefined || isSameHistory(history, theirs);
  });
}

/**
 * What the start of the node would let a new majority drop. `upTo` is `commit` for the writes that are certain to have
 * been committed, and `last` for all that may have been.
 */
export function listStartLosses(
  own: SurveyedNode,
  survey: DiskSurvey,
  upTo: 'commit' | 'last',
): readonly Loss[] {
  const peers = selectPeers(own, survey);
  const running = peers.filter(({ state }) => state === 'running');
  return peers.flatMap((holder) =>
    listCopies(holder).flatMap((copy) => {
      // A primary passes its entries on by itself, and its log has grown while the disks were read.
      if (holder.state === 'running' && survey.led.includes(copy.group)) return [];
      const { sequence } = copy[upTo];
      if (findMajorityWithout(running, copy, sequence) !== undefined) return [];
      const majority = findMajorityWithout([...running, own], copy, sequence);
      return majority ? [{ holder: holder.node, group: copy.group, majority }] : [];
    }),
  );
}

/** The node's committed writes without which the others have gone on already. It may have the last copy of them. */
export function listOverruled(own: SurveyedNode, survey: DiskSurvey): readonly Loss[] {
  const running = selectPeers(own, survey).filter(({ state }) => state === 'running');
  return listCopies(own).flatMap((copy) => {
    if (!survey.led.includes(copy.group)) return [];
    if (own.state === 'running' && !isSurpassed(copy, running)) return [];
    const majority = findMajorityWithout(running, copy, copy.commit.sequence);
    return majority ? [{ holder: own.node, group: copy.group, majority }] : [];
  });
}

/** Tells a running node that was left behind from one whose log has only grown while the disks were read. */
function isSurpassed(copy: Copy, others: readonly NodeDisk[]): boolean {
  return others.some((other) => isAhead(findCopy(other, copy.group)?.last ?? copy.last, copy.last));
}

/** The stopped nodes to start before this one, in order, because they have the newest entries of a group. */
export function listNewer(own: SurveyedNode, survey: DiskSurvey): readonly string[] {
  const peers = selectPeers(own, survey);
  const chosen: string[] = [];
  for (;;) {
    const now = assumeStarted(survey, chosen);
    const up = [own, ...selectPeers(own, now).filter(({ state }) => state === 'running')];
    const stopped = peers.filter(
      ({ node, state }) => state === 'stopped' && !chosen.includes(node),
    );
    const hasNewest = (one: NodeDisk): boolean =>
      listCopies(one).some(
        (copy) => !survey.led.includes(copy.group) && isNewest(copy, up, stopped),
      );
    const next = stopped
      .filter((one) => hasNewest(one) && listStartLosses(one, now, 'commit').length === 0)
      .toSorted(byLastWrite)[0];
    if (next === undefined) return chosen;
    chosen.push(next.node);
  }
}

function isNewest(copy: Copy, up: readonly NodeDisk[], stopped: readonly NodeDisk[]): boolean {
  const copiesOn = (nodes: readonly NodeDisk[]) =>
    nodes.flatMap((one) => findCopy(one, copy.group) ?? []);
  const covers = (other: Copy) =>
    isAhead(other.last, copy.last) || holds(other, copy, copy.last.sequence);
  return (
    !copiesOn(up).some(covers) && !copiesOn(stopped).some(({ last }) => isAhead(last, copy.last))
  );
}

export function assumeStarted(survey: DiskSurvey, started: readonly string[]): DiskSurvey {
  const nodes = survey.nodes.map(
    (one): SurveyedNode => (started.includes(one.node) ? { ...one, state: 'running' } : one),
  );
  return { ...survey, nodes };
}

/** The nodes that a restore has left out, if the start of this restored node gives the restored ones a majority. */
export function listUnrestored(own: SurveyedNode, { nodes }: DiskSurvey): readonly string[] {
  const history = findHistory(own);
  const voters = findCopy(own, catalog)?.voters;
  if (history === undefined || voters === undefined) return [];
  const others = nodes.flatMap((other) => {
    const theirs = findHistory(other);
    const isVoter = other.node !== own.node && voters.includes(other.node);
    return isVoter && theirs?.cluster === history.cluster ? [{ ...other, history: theirs }] : [];
  });
  const alike = others.filter((one) => isSameHistory(one.history, history));
  const running = alike.filter(({ state }) => state === 'running').length;
  if (isMajority(running, voters.length) || !isMajority(running + 1, voters.length)) return [];
  return others
    .filter((one) => !alike.includes(one) && one.history.epoch <= history.epoch)
    .map(({ node }) => node);
}
