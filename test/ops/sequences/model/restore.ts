// The access of `backup restore`, its revert and `backup prune` to the hosts of the model.
import { Failure } from '../../../../ops/cli/failure.ts';
import {
  chooseReader,
  findRestore,
  listIncluded,
} from '../../../../ops/procedures/backup/nodes.ts';
import { pruneRules } from '../../../../ops/procedures/backup/prune.ts';
import { isRestored, restoreRules } from '../../../../ops/procedures/backup/restore.ts';
import { revertRules } from '../../../../ops/procedures/backup/revert.ts';
import { archiveLog, askBackups, nameHistory } from './location.ts';
import { awaitAllCopies, listNodes, login, readCluster, waitFor } from './readings.ts';
import { clusterId } from './site.ts';

export function readRequest({ source, to, without }) {
  return { source, targetMs: to * 1_000, without: without?.split(',') ?? [], clusterId };
}

export function readNodeData({ name, process, data, reverted = [] }) {
  const restores = [];
  for (let one = data; one?.restore; one = one.previous) restores.push(one.restore);
  return {
    node: name,
    isRunning: Boolean(process),
    clusterId: data?.history && clusterId,
    epoch: data?.history?.epoch ?? 0,
    history: data?.history ? nameHistory(data.history) : '0',
    hasStarted: Boolean(data?.hasStarted),
    isSwapping: false,
    restores,
    reverted,
  };
}

export function countWrites(site, { targetMs }, hosts) {
  return hosts.map(({ node }) => {
    const { data } = site.hosts[node];
    if (data?.isDamaged) return { node, groups: [], gap: 'its log is damaged' };
    const writes = data?.entries.filter(({ at, write }) => write && at > targetMs).length ?? 0;
    return {
      node,
      groups: writes > 0 ? [{ group: 'space-0', writes, firstAt: 'then', lastAt: 'now' }] : [],
    };
  });
}

export function measureNodes(site, nodes) {
  return nodes.map((node) => {
    const data = readNodeData(site.hosts[node]);
    return { node, data, runsIn: data.isRunning ? data.history : undefined };
  });
}

export function createRestored(site, { snapshot, nodes, entries }, { targetMs, epoch, previous }) {
  const recovery = `${targetMs / 1_000}`.slice(-4) + snapshot.slice(-4);
  const previousEpoch = previous?.history?.epoch ?? 0;
  const earlierData = previous ? 'kept' : 'none';
  const restore = { epoch, momentMs: targetMs, snapshot, nodes, previousEpoch, earlierData };
  return { ...site.createData(), history: { epoch, recovery }, entries, restore, previous };
}

function observeHosts(site, request) {
  const members = listNodes(site);
  const included = listIncluded(request, members).map((node) => site.hosts[node]);
  return {
    nowMs: site.now,
    members,
    hosts: included.filter(({ isOn }) => isOn).map(readNodeData),
    unreachable: included.flatMap(({ name, isOn }) =>
      isOn ? [] : { node: name, reason: 'no login' },
    ),
    runningLeftOut: request.without.filter((node) => site.hosts[node]?.process),
  };
}

function reachNodes(process, request) {
  const { site, step } = process;
  const onEach = async (nodes, change) => {
    for (const node of nodes) {
      change(login(site, node));
      await step();
    }
  };
  const swap = (host, data) => {
    if (host.process) throw new Failure('check-failed', `${host.name} is running`);
    host.data = data;
  };
  const acts = {
    stop: ({ nodes }) => onEach(nodes, (host) => site.stop(host)),
    archive: ({ nodes }) => onEach(nodes, (host) => archiveLog(site, host)),
    restore: ({ nodes, epoch }, { state }) =>
      onEach(nodes, (host) => {
        // A node that has this very restore, and has not run on it, keeps it.
        if (host.data?.restore?.epoch === epoch && !host.data.hasStarted) return;
        swap(
          host,
          createRestored(site, state.backup.chosen, { ...request, epoch, previous: host.data }),
        );
      }),
    async revert({ swaps }) {
      for (const { node, epochs } of swaps)
        await onEach(
          epochs.map(() => node),
          (host) => {
            const { restore, previous } = host.data;
            swap(host, previous);
            host.reverted = [restore, ...(host.reverted ?? [])];
          },
        );
    },
    async start({ nodes, isWhole }) {
      await onEach(nodes, (host) => host.process || site.start(host));
      if (isWhole) await awaitAllCopies(process);
      else
        await waitFor(
          process,
          () => nodes.every((node) => site.hosts[node].process),
          'A node did not start',
        );
    },
  };
  return {
    act: (task, run) => acts[task.kind](task, run),
    measure: ({ hosts }) =>
      measureNodes(
        site,
        hosts.map(({ node }) => node),
      ),
  };
}

export function restore(process, { options }) {
  const { site } = process;
  const request = readRequest(options);
  async function observe() {
    const seen = observeHosts(site, request);
    const { hosts, unreachable } = seen;
    const isAsked = hosts.length > 0 && unreachable.length === 0 && !isRestored(request, hosts);
    const backup = isAsked
      ? await askBackups(site, site.hosts[chooseReader(hosts).node], request.targetMs)
      : undefined;
    const members = backup?.chosen?.entries?.at(-1)?.catalog.members;
    const later = hosts.filter(({ node }) => members && !members.includes(node));
    const trials = later.map(({ node }) => ({
      node,
      lines: [`${node} has no part of the snapshot`],
    }));
    return { ...seen, backup, trials, counts: countWrites(site, request, hosts) };
  }
  return process.perform(
    restoreRules(request),
    { observe, ...reachNodes(process, request) },
    options,
  );
}

export function revert(process, { options }) {
  const { site } = process;
  const request = readRequest(options);
  function observe() {
    const seen = observeHosts(site, request);
    const restored = seen.hosts.filter((host) => findRestore(host, request.targetMs));
    return { ...seen, counts: countWrites(site, request, restored) };
  }
  return process.perform(
    revertRules(request),
    { observe, ...reachNodes(process, request) },
    options,
  );
}

export function prune(process, { options }) {
  const { site } = process;
  if (site.statefulSet) throw new Failure('usage', 'Pods have no ssh');
  const listOn = (node) => ({
    node,
    ids: site.hosts[node].data?.snapshots.map(({ id }) => id) ?? [],
  });
  function observe() {
    const { alive = [], away = [] } = Object.groupBy(readCluster(site).members, ({ state }) =>
      state === 'alive' ? state : 'away',
    );
    const known = new Map(
      alive.flatMap(({ id }) => site.hosts[id].data.snapshots).map((one) => [one.id, one]),
    );
    return {
      snapshots: [...known.values()].map(({ id, description }) => ({
        id,
        description,
        status: 'complete',
      })),
      hosts: alive.map(({ id }) => listOn(id)),
      absent: away.map(({ id }) => id),
    };
  }
  const access = {
    observe,
    act({ node, ids }) {
      const { data } = login(site, node);
      data.snapshots = data.snapshots.filter(({ id }) => !ids.includes(id));
    },
    measure: ({ hosts }) => hosts.map(({ node }) => listOn(node)),
  };
  return process.perform(pruneRules({ keepLast: Number(options['keep-last']) }), access, options);
}
