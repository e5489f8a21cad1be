// The access of `node restart`, `node restart-all` and `secret rotate` to the model.
import { Failure } from '../../../../ops/cli/failure.ts';
import { isBlocking, refuseMarked } from '../../../../ops/client/maintenance/store.ts';
import { requireHealthy } from '../../../../ops/procedures/cluster.ts';
import { restartAllRules } from '../../../../ops/procedures/nodes/restart-all.ts';
import {
  confirmRestart,
  nameRestart,
  needsSurvey,
  planRestart,
  restartRules,
} from '../../../../ops/procedures/restart/rules.ts';
import { rotationRules } from '../../../../ops/procedures/secret/rotation.ts';
import {
  awaitAllCopies,
  listNodes,
  login,
  readCluster,
  readConfigErrors,
  readDamage,
  readDisk,
  readGroups,
  readProblems,
  readTurns,
  waitFor,
} from './readings.ts';

function readParticipation({ site, readMark }, node, during) {
  if (!site.hosts[node].process) return { kind: 'absent', presence: 'down' };
  if (!site.isAlive(node)) return { kind: 'outside' };
  const { members } = site.catalog;
  const unreliable = new Map();
  for (const peer of members.filter((one) => one !== node && site.isAlive(one))) {
    if (site.hosts[peer].data.isDrained) unreliable.set(peer, 'drained');
    if (isBlocking(readMark(peer), during)) unreliable.set(peer, 'under maintenance');
  }
  const unreachable = members.filter((one) => !site.isAlive(one));
  const groups = readGroups(site).map((group) => ({ ...group, unreachable, lagging: [] }));
  return {
    kind: 'serving',
    groups,
    unreliable,
    isDrained: Boolean(site.hosts[node].data.isDrained),
  };
}

function readSurvey({ site, readMark }, node, during) {
  const readState = (name) => {
    const { process, isOn, hasFailed } = site.hosts[name];
    if (process) return 'running';
    const isMarked = [during, nameRestart(node)].every((why) => isBlocking(readMark(name), why));
    return isOn && !hasFailed && !isMarked ? 'stopped' : 'held';
  };
  const names = [...new Set([node, ...listNodes(site)])];
  const nodes = names.map((name) => ({
    node: name,
    disk: readDisk(site, name),
    state: readState(name),
  }));
  return { nodes, led: site.leader ? ['_catalog', 'space-0'] : [] };
}

function reachRestart(process, request) {
  const { site, step } = process;
  const { node, during } = request;
  const host = login(site, node);
  const assess = () => {
    const participation = readParticipation(process, node, during);
    return {
      participation,
      survey: needsSurvey(participation) ? readSurvey(process, node, during) : null,
    };
  };
  const earlier = host.process;
  const undrain = () => {
    if (host.hasOwnDrain && host.data) host.data.isDrained = false;
    host.hasOwnDrain = false;
  };
  async function restart({ drains, confirms }) {
    if (drains && !host.data.isDrained) host.hasOwnDrain = host.data.isDrained = true;
    await step();
    try {
      if (confirms) confirmRestart(request, assess());
    } catch (error) {
      if (drains) undrain();
      throw error;
    }
    if (site.statefulSet) host.link = site.statefulSet.image;
    // systemd completes a restart whatever becomes of the command that has ordered it.
    if (host.configuration) site.start(host);
    await waitFor(
      process,
      () => host.process && (!site.leader || site.isAlive(node)),
      `${node} did not come back`,
    );
  }
  return {
    observe: () => ({
      ...assess(),
      enabled: host.isEnabled ? 'enabled' : 'disabled',
      halfRestore: null,
      configErrors: readConfigErrors(host),
      disk: host.process ? readDisk(site, node) : null,
      restartedAt: null,
      hasOwnDrain: Boolean(host.hasOwnDrain),
    }),
    act(task) {
      if (task.kind === 'start') return site.start(site.hosts[task.node]);
      return task.kind === 'restart' ? restart(task) : undrain();
    },
    measure: () => ({
      absence: host.process && host.process !== earlier ? null : 'it has not started anew',
      hasOwnDrain: Boolean(host.hasOwnDrain),
      notes: [],
    }),
  };
}

const ordinary = { reboot: false, wait: true, acceptsLoss: false };

/** The restart of one node as a task of a longer procedure. */
export async function restartInTurn(process, node, during) {
  const request = { ...ordinary, node, during, dryRun: false, startsNewer: false };
  refuseMarked([process.readMark(node)], during);
  const access = reachRestart(process, request);
  for (const task of planRestart(request, access.observe()).tasks) {
    await process.step();
    await access.act(task);
  }
}

export function restart(process, { nodes: [node], options }) {
  const request = {
    ...ordinary,
    node,
    during: options.during,
    dryRun: Boolean(options['dry-run']),
    startsNewer: true,
  };
  return process.perform(restartRules(request), reachRestart(process, request), options);
}

export function restartAll(process, { options }) {
  const { site } = process;
  const measure = () => ({ cluster: readCluster(site), hosts: [] });
  const access = {
    measure,
    observe: () => ({
      ...measure(),
      problems: readProblems(site),
      ownDrains: listNodes(site).filter((node) => site.hosts[node].hasOwnDrain),
      damage: readDamage(site, listNodes(site)),
      turns: readTurns(site, listNodes(site), { keepsRelease: true }),
    }),
    async act({ node }, { during }) {
      await restartInTurn(process, node, during);
      await awaitAllCopies(process);
    },
  };
  return process.perform(restartAllRules(), access, options);
}

export function rotate(process, { options }) {
  const { site, step } = process;
  if (site.statefulSet) throw new Failure('usage', 'Pods share one secret');
  const readSecrets = (pair) => {
    const name = (secret) =>
      secret ? ({ [pair.old]: 'old', [pair.new]: 'new' }[secret] ?? 'another') : 'none';
    return listNodes(site).map((node) => {
      const host = login(site, node);
      const needsRestart = Boolean(host.hasNewFiles || host.hasOwnDrain);
      return {
        node,
        signs: name(host.secret),
        accepts: name(host.accepted),
        isRunning: Boolean(host.process),
        needsRestart,
      };
    });
  };
  async function writeRound(host, round, pair) {
    host.hasNewFiles = true;
    host.accepted = { accept: pair.new, switch: pair.old }[round];
    await step();
    if (round === 'switch') host.secret = pair.new;
  }
  const access = {
    observe() {
      const isBegun = site.terminal.pair !== undefined;
      const problems = isBegun ? [] : readProblems(site);
      requireHealthy(problems);
      const names = listNodes(site);
      const pair = site.terminal.pair ?? {
        old: site.hosts[names[0]].secret,
        new: `secret-${site.nextId()}`,
      };
      const damage = readDamage(site, names);
      const turns = readTurns(site, names, { keepsRelease: true });
      return { nodes: readSecrets(pair), isBegun, problems, damage, turns, pair };
    },
    async act({ kind, node, round }, { state: { pair }, during }) {
      if (kind === 'create-secret') site.terminal.pair = pair;
      else if (kind === 'adopt-secret')
        Object.assign(site.terminal, { secret: site.terminal.pair?.new, pair: undefined });
      else {
        await writeRound(login(site, node), round, pair);
        await restartInTurn(process, node, during);
      }
    },
    measure: ({ pair }) => ({
      cluster: readCluster(site),
      nodes: readSecrets(pair),
      isSaved: site.terminal.secret === pair.new,
    }),
  };
  return process.perform(rotationRules('cluster-secret'), access, options);
}
