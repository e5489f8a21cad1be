// The model as the world of a sequence: hosts in memory, on which the product's own frame, lock and rules run.

import { readCommand } from '../commands.ts';
import { deploy } from './deploy.ts';
import { archive, backup, check, pruneExports } from './location.ts';
import { add, cancelDecommission, rebuild, remove, replace } from './nodes.ts';
import { ModelProcess } from './process.ts';
import { findWitness } from './readings.ts';
import { restart, restartAll, rotate } from './restart.ts';
import { prune, restore, revert } from './restore.ts';
import { restorePods } from './restore-pods.ts';
import { readCatalog, Site } from './site.ts';
import { finalize, rollback, upgrade } from './upgrade.ts';

const programs = {
  ...{ upgrade, rollback, finalize, deploy, rotate, restart, add, remove, replace, rebuild },
  ...{ backup, archive, check, prune, restore, revert },
  'prune-exports': pruneExports,
  'restart-all': restartAll,
  'node decommission': cancelDecommission,
};

/** `mutate` gets the rules, the command and the site, and may return other rules. */
export function openModel(setting, dice, mutate) {
  const kind = dice.weigh([
    [8, {}],
    [1.2, { hasPods: true }],
    [0.8, { isEmpty: true }],
    [0.6, { copies: 1 }],
    [0.4, { copies: 2 }],
    [0.5, { hasTypo: true }],
  ]);
  return new Model(new Site({ ...setting, ...kind }), mutate);
}

class Model {
  #site;
  #mutate;
  #processes = [];

  constructor(site, mutate = (rules) => rules) {
    this.#site = site;
    this.#mutate = mutate;
    const onHosts = site.statefulSet ? [] : ['stopped', 'log', 'release'];
    this.can = { spoilTasks: true, deploy: true, cause: ['off', 'export', 'segment', ...onHosts] };
  }

  close() {}

  look() {
    const site = this.#site;
    const witness = findWitness(site);
    const catalog = readCatalog(witness);
    const states = catalog?.members.map((node) => [
      node,
      site.isAlive(node, witness) ? 'alive' : 'dead',
    ]);
    const isWhole = (copies) => [...copies.values()].some(({ isDamaged }) => !isDamaged);
    return {
      hosts: Object.fromEntries(site.all.map((host) => [host.name, lookAtHost(host, site)])),
      members: states && Object.fromEntries(states),
      version: catalog?.version,
      writes: site.leader?.data.entries.flatMap(({ write }) => write ?? []),
      isCopied: catalog?.members.every((node) => site.isAlive(node)),
      exports: Object.fromEntries(
        [...site.backups.exports].map(([id, copies]) => [id, isWhole(copies)]),
      ),
      archived: site.all.flatMap(({ name, data }) =>
        site.backups.logs.get(data?.log)?.isBroken === false ? name : [],
      ),
    };
  }

  lookUntil(condition) {
    const truth = this.look();
    if (condition(truth)) return truth;
    this.#site.pass(10_000);
    return this.look();
  }

  write(id) {
    this.#site.pass(10);
    return this.#site.commit({ write: id });
  }

  moment() {
    const time = Math.floor(this.#site.now / 1_000) + 1;
    this.#site.pass(time * 1_000 + 10 - this.#site.now);
    return time;
  }

  start(words, options) {
    const command = readCommand(words);
    const mutate = (rules) => this.#mutate(rules, command, this.#site);
    const process = new ModelProcess(this.#site, this.#processes, { ...options, mutate });
    const isOfPods = this.#site.statefulSet && ['restore', 'revert'].includes(command.name);
    const program = isOfPods ? restorePods : programs[command.name];
    return process.launch(() => program(process, command));
  }

  cause({ what, node, snapshot, isEverywhere, release }) {
    const site = this.#site;
    const host = site.hosts[node];
    if (what === 'off') host.isOn = false;
    if (what === 'log') host.data.isDamaged = true;
    if (what === 'release') host.badRelease = release;
    if (what === 'segment') site.backups.logs.get(host.data.log).isBroken = true;
    if (what === 'export')
      for (const [owner, copy] of site.backups.exports.get(snapshot))
        if (isEverywhere || owner === node) copy.isDamaged = true;
    if (['off', 'stopped', 'log'].includes(what)) site.stop(host);
  }

  mend({ what, node }) {
    const host = this.#site.hosts[node];
    const starts = what === 'stopped' || (!host.isOn && host.isEnabled);
    if (what === 'release') host.badRelease = undefined;
    else host.isOn = true;
    if (starts && what !== 'release') this.#site.start(host);
  }
}

function lookAtHost({ isOn, process, link, isEnabled, secret, accepted, seeds, mark, data }, site) {
  if (!isOn) return { isOn, isEnabled: site.statefulSet ? isEnabled : undefined };
  return {
    ...{ isOn, link, secret, accepted },
    seeds: site.statefulSet ? undefined : seeds,
    process: process?.id,
    release: process?.release,
    isEnabled: Boolean(isEnabled),
    isDrained: Boolean(data?.isDrained),
    mark: mark && JSON.parse(mark).why,
    history: data?.history && `${data.history.epoch} ${data.history.recovery}`,
    restoredTo: data?.restore && data.restore.momentMs / 1_000,
    log: data?.log,
    snapshots: data?.snapshots.map(({ id }) => id) ?? [],
  };
}
