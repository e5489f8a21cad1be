// The access of `node add`, `node remove`, `node replace` and `node rebuild` to the model.
import { Failure } from '../../../../ops/cli/failure.ts';
import { findMember } from '../../../../ops/procedures/cluster.ts';
import { additionRules } from '../../../../ops/procedures/nodes/addition.ts';
import { needsFreshStart, rebuildRules } from '../../../../ops/procedures/nodes/rebuild.ts';
import { removalRules } from '../../../../ops/procedures/nodes/removal.ts';
import { isAddition, replacementRules } from '../../../../ops/procedures/nodes/replacement.ts';
import {
  awaitAllCopies,
  login,
  readCluster,
  readDisk,
  readProblems,
  requireCatalog,
  requireMajority,
  waitFor,
} from './readings.ts';
import { restartInTurn } from './restart.ts';
import { clusterId, readCatalog } from './site.ts';

/** The living members whose seed lists can be read. Pods have none. */
function listSeeded(site, node) {
  if (site.statefulSet) return [];
  const others = readCluster(site).members.filter(
    ({ id, state }) => id !== node && state === 'alive',
  );
  return others.map(({ id }) => site.hosts[id]);
}

function listUnseeded(site, node) {
  return listSeeded(site, node).flatMap(({ name, seeds }) => (seeds.includes(node) ? [] : name));
}

function listUnfitness(site, node) {
  const host = site.hosts[node];
  if (!host?.isOn) return [`the login to ${node} fails`];
  const members = readCluster(site)
    .members.filter(({ state }) => state === 'alive')
    .map(({ id }) => site.hosts[id]);
  const isFit =
    site.statefulSet ||
    host.process ||
    members.some(({ lastRelease }) => lastRelease === host.link);
  return [
    ...(isFit ? [] : [`${node} has engram ${host.link}`]),
    ...(readCatalog(host) ? [`${node} has data from an earlier installation`] : []),
    ...(host.secret === members[0].secret ? [] : [`${node} has another cluster secret`]),
  ];
}

function observeAddition(site, { node, replaces }) {
  const cluster = readCluster(site);
  const isNew = findMember(cluster, node) === undefined;
  const newcomer = {
    isRunning: Boolean(site.hosts[node]?.process),
    unfitness: isNew ? listUnfitness(site, node) : [],
    replaces: site.hosts[node]?.replaces ?? null,
    unseeded: listUnseeded(site, node),
  };
  const nextPod = site.statefulSet && `node-${site.statefulSet.replicas}`;
  return { cluster, problems: isNew && !replaces ? readProblems(site) : [], newcomer, nextPod };
}

async function actOnNewcomer(process, { node, replaces }, { kind }) {
  const { site, step } = process;
  const host = login(site, node);
  if (kind === 'admit') {
    site.commit({ admitted: [...(requireCatalog(site).admitted ?? []), node] });
    await step();
  }
  if (kind === 'start-new') {
    Object.assign(host, {
      replaces,
      configuration: 'other',
      seeds: [...requireCatalog(site).members, node],
    });
    await step();
    if (site.statefulSet) host.link = site.statefulSet.image;
    if (site.statefulSet) site.statefulSet.replicas++;
    host.isEnabled = true;
    site.start(host);
  }
  if (kind === 'await-member')
    await waitFor(process, () => site.isAlive(node), `${node} was not seen`);
  if (kind === 'add-seed')
    for (const other of listUnseeded(site, node)) {
      site.hosts[other].seeds = [...site.hosts[other].seeds, node];
      await step();
    }
}

function observeDeparture(site, node) {
  const host = site.hosts[node];
  const { endsAt, isEnded } = requireCatalog(site).decommissions[node] ?? {};
  const owner = {
    clusterId: readCatalog(host) ? clusterId : null,
    nodeId: host?.data ? node : null,
  };
  const set = site.statefulSet;
  return {
    cluster: readCluster(site),
    decommission: endsAt ? 'open' : isEnded ? 'ended' : 'none',
    host: host?.isOn && !set ? { mayRun: Boolean(host.process || host.isEnabled), ...owner } : null,
    seededBy: listSeeded(site, node).flatMap(({ name, seeds }) =>
      seeds.includes(node) ? name : [],
    ),
    listedIn: null,
    pods: set && { set: 'node', replicas: set.replicas, exists: Boolean(host?.isEnabled) },
  };
}

async function actOnLeaving(process, node, task) {
  const { site, step } = process;
  const isMember = () => requireMajority(site).members.includes(node);
  const disable = (host) => {
    host.isEnabled = false;
    site.stop(host);
  };
  if (task.kind === 'decommission' && isMember()) {
    site.beginDecommission(node);
    await waitFor(process, () => !isMember(), `${node} did not leave`);
  }
  if (task.kind === 'disable') disable(login(site, node));
  if (task.kind === 'scale-down') {
    site.statefulSet.replicas = task.replicas;
    disable(site.hosts[node]);
    // The page for a removal deletes the claim next.
    site.hosts[node].data = null;
  }
  if (task.kind === 'forget' || task.kind === 'scale-down') {
    if (site.isAlive(node)) throw new Failure('could-not', `${node} is alive`);
    if (isMember()) site.remove(node);
  }
  if (task.kind === 'unlist')
    for (const other of listSeeded(site, node)) {
      other.seeds = other.seeds.filter((seed) => seed !== node);
      await step();
    }
}

export function add(process, { nodes: [node], options }) {
  const { site } = process;
  const access = {
    observe: () => observeAddition(site, { node }),
    act: (task) => actOnNewcomer(process, { node }, task),
    measure: () => ({
      cluster: readCluster(site),
      unseeded: listUnseeded(site, node),
      share: { copies: 1, primaries: 0 },
    }),
  };
  return process.perform(additionRules({ node }), access, options);
}

export function remove(process, { nodes: [node], options }) {
  const { site } = process;
  const isDead = options.dead === true;
  const access = {
    observe() {
      const departure = observeDeparture(site, node);
      const isServing = site.isAlive(node) && departure.decommission !== 'open';
      const problems = isServing && !isDead ? readProblems(site) : [];
      const othersLeaving = Object.entries(requireCatalog(site).decommissions).flatMap(
        ([other, { endsAt }]) => (other !== node && endsAt ? other : []),
      );
      return { ...departure, problems, othersLeaving };
    },
    act: (task) => actOnLeaving(process, node, task),
    measure: () => observeDeparture(site, node),
  };
  return process.perform(removalRules({ node, isDead }), access, options);
}

export function replace(process, { nodes: [node, successor], options }) {
  const { site } = process;
  if (site.statefulSet || node === successor)
    throw new Failure('usage', `${node} would keep its name`);
  const addition = { node: successor, replaces: node };
  const access = {
    observe: () => ({ ...observeAddition(site, addition), ...observeDeparture(site, node) }),
    act: (task) =>
      isAddition(task) ? actOnNewcomer(process, addition, task) : actOnLeaving(process, node, task),
    measure: () => ({ ...observeDeparture(site, node), unseeded: listUnseeded(site, successor) }),
  };
  return process.perform(replacementRules(node, successor), access, options);
}

export function rebuild(process, { nodes: [node], options }) {
  const { site, step } = process;
  if (site.statefulSet) throw new Failure('usage', `${node} is a pod`);
  const measure = () => ({ cluster: readCluster(site), disk: readDisk(site, node) });
  const readHost = () => {
    const old = {
      path: '/data',
      clusterId,
      foreignFile: '',
      isMountPoint: false,
      spareKiB: 2 ** 20,
      isSaved: false,
    };
    const data = login(site, node).data && old;
    return { configuredId: node, isRunning: false, staleKeys: [], data };
  };
  const access = {
    measure,
    observe: () => ({
      ...measure(),
      orphans: site.leader ? [] : ['space-0'],
      host: needsFreshStart(measure(), node) ? readHost() : null,
      now: Math.floor(site.now / 1_000),
    }),
    async act({ kind }, { during }) {
      if (kind === 'start-empty') return await restartInTurn(process, node, during);
      if (kind === 'await-copies') return await awaitAllCopies(process);
      site.stop(login(site, node));
      await step();
      site.hosts[node].data = null;
    },
  };
  return process.perform(rebuildRules({ node, acceptsOtherCluster: false }), access, options);
}

/** `node decommission --cancel`, which the advice of an interrupted removal names. */
export function cancelDecommission({ site, print, readMark }, { nodes: [node] }) {
  const { decommissions } = requireMajority(site);
  if (readMark(node).state === 'active')
    throw new Failure('check-failed', `${node} is under maintenance`);
  if (decommissions[node]?.isEnded) throw new Failure('could-not', `${node} has left already`);
  site.commit({ decommissions: { ...decommissions, [node]: {} } });
  print(`${node} stays`);
}
