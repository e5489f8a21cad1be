// The backup location of the model. Which export counts, and which one pruning spares, is decided by the server's own
// code. How far the logs reach is modeled here, because the server reads their records for that.
import { createHash } from 'node:crypto';
import { findArchivedTime } from '../../../../cluster/backup/histories.ts';
import { pruneExports as pruneOnServer } from '../../../../cluster/cli/backup/prune.ts';
import { Backups } from '../../../../cluster/cli/backup/restorable.ts';
import { Failure } from '../../../../ops/cli/failure.ts';
import { judgeBackup } from '../../../../ops/procedures/backup/check.ts';
import { backups as source } from '../commands.ts';
import { listNodes, login, requireMajority } from './readings.ts';
import { clusterId } from './site.ts';
import { exportSnapshot, takeSnapshot } from './snapshots.ts';

const sha256 = createHash('sha256').update('whole').digest('hex');

export function nameHistory({ epoch, recovery }) {
  return epoch === 0 ? '0' : `${epoch}-${recovery}`;
}

export function archiveLog(site, { name, data }) {
  if (!data?.history || data.isDamaged || !data.hasStarted) return false;
  const manifest = {
    node_id: name,
    cluster_id: clusterId,
    cluster_epoch: nameHistory(data.history),
    through_ms: site.isAlive(name) ? site.now : data.entries.at(-1).at,
    segments: [{ first_ms: data.since }],
  };
  site.backups.logs.set(data.log, { manifest, entries: data.entries, isBroken: false });
  return true;
}

function openBackups(site, { data }) {
  const { exports, logs } = site.backups;
  const snapshots = [...exports].toReversed().flatMap(([id, copies]) => {
    const [first] = copies.values();
    if (first === undefined) return [];
    const { at, history, members, description } = first;
    const about = {
      cluster_id: clusterId,
      cluster_epoch: history.epoch,
      nodes: members,
      description,
    };
    const files = [{ group: 'space-0', name: 'file' }];
    return {
      ...{ snapshot: id, cutMs: at, clusterEpoch: history.epoch, history },
      manifest: { ...about, time: { wallMs: at }, groups: [{ group: 'space-0', sha256 }] },
      exports: [...copies.keys()].map((node) => ({
        folder: `${id}/${node}/`,
        manifest: { files },
      })),
      missingGroups: [],
      missingNodes: members.filter((node) => !copies.has(node)),
    };
  });
  const place = {
    read(path) {
      const [id, node] = path.split('/');
      return [exports.get(id).get(node).isDamaged ? 'cut' : 'whole'];
    },
    remove: (path) => exports.delete(path.split('/')[0]),
  };
  const own = data?.history && {
    epoch: { number: data.history.epoch, recovery: data.history.recovery },
    sinceMs: data.restore ? data.since : null,
  };
  return {
    place,
    backups: new Backups(place, snapshots, { logs: [...logs.values()] }, own ?? null),
  };
}

/** What `engram backup check` answers on this host. `chosen.entries` are those that a restore would replay. */
export async function askBackups(site, host, untilMs) {
  const { backups } = openBackups(site, host);
  const answer = {
    chosen: undefined,
    passedOver: [],
    faults: [],
    highestEpoch: backups.highestEpoch,
  };
  for (const one of backups.snapshots.filter(({ cutMs }) => cutMs <= (untilMs ?? cutMs))) {
    const { state, faults } = await backups.judge(one);
    if (state === 'restorable') {
      const chosen = {
        ...measureReach(site, one, untilMs),
        isPresent: backups.standingOf(one) === 'present',
      };
      return { ...answer, chosen, faults };
    }
    answer.passedOver.push({ snapshot: one.snapshot, reason: faults[0] });
  }
  return answer;
}

function measureReach(
  site,
  { snapshot, cutMs, history, manifest: { nodes }, missingNodes },
  untilMs,
) {
  const logs = [...site.backups.logs.values()].filter(
    ({ manifest }) => manifest.cluster_epoch === nameHistory(history),
  );
  const whole = logs.filter(({ isBroken }) => !isBroken);
  const reach = (among) =>
    Math.max(
      cutMs,
      findArchivedTime(
        among.map(({ manifest }) => manifest),
        nodes,
      ),
    );
  const [longest] = whole.toSorted((left, right) => right.entries.length - left.entries.length);
  const entries = longest?.entries.filter(({ at }) => at <= untilMs);
  return {
    ...{ snapshot, cutMs, clusterId, epoch: history.epoch, nodes, missingNodes },
    reachMs: reach(whole),
    areLogsBroken: reach(whole) < reach(logs),
    problem: reach(whole) < untilMs ? 'The logs end earlier' : undefined,
    entries,
    holders: entries?.at(-1)?.catalog.members ?? nodes,
  };
}

export function backup({ site, print }) {
  const { members } = requireMajority(site);
  if (!members.every((node) => site.isAlive(node)))
    throw new Failure('check-failed', 'A node is down');
  const id = takeSnapshot(site, 'scheduled');
  exportSnapshot(site, id);
  site.pass(10);
  print(`The backup ${id} is whole`);
}

export function archive({ site, print }) {
  const failed = listNodes(site).filter(
    (node) => !(site.hosts[node].isOn && archiveLog(site, site.hosts[node])),
  );
  if (failed.length > 0) throw new Failure('check-failed', `${failed} has failed`);
  print('All logs are archived');
}

export async function check({ site, print }) {
  requireMajority(site);
  const answer = await askBackups(site, site.leader, null);
  const { passed, lines } = judgeBackup(answer, { source, nowMs: site.now, limitMs: 3_600_000 });
  print(lines.join('\n'));
  if (!passed) throw new Failure('check-failed', 'The check has failed');
}

export async function pruneExports({ site, print }, { nodes: [node], options }) {
  const { place, backups } = openBackups(site, login(site, node));
  const rule = { keepLast: Number(options['keep-last']), olderThanMs: 0 };
  print((await pruneOnServer({ rule }, place, backups, site.now)).text);
}
