// The access of `upgrade run`, `upgrade rollback` and `upgrade finalize` to the model.
import { Failure, Refusal } from '../../../../ops/cli/failure.ts';
import { finalizeRules } from '../../../../ops/procedures/upgrade/finalize.ts';
import { rollbackRules } from '../../../../ops/procedures/upgrade/rollback.ts';
import { wayBackDescription } from '../../../../ops/procedures/upgrade/state.ts';
import { upgradeRules } from '../../../../ops/procedures/upgrade/upgrade.ts';
import { releases } from '../draw.ts';
import {
  awaitAllCopies,
  login,
  readCluster,
  readConfigErrors,
  readDamage,
  readTurns,
  requireCatalog,
  requireMajority,
  waitFor,
} from './readings.ts';
import { restartInTurn } from './restart.ts';
import { exportSnapshot, takeSnapshot } from './snapshots.ts';

function readVersions(site) {
  const cluster = readCluster(site);
  const hasPods = site.statefulSet !== null;
  const nodes = cluster.members.map((member) => {
    const { isOn, process, hasFailed, link, hasOwnDrain } = site.hosts[member.id];
    const service = process ? 'active' : hasFailed ? 'failed' : 'inactive';
    return {
      ...member,
      hasOwnDrain: member.isDrained && Boolean(hasOwnDrain),
      isCoordinator: site.leader?.name === member.id,
      primaries: 0,
      host: isOn && !hasPods ? { service, release: link, switchedAt: 0 } : null,
    };
  });
  return { cluster, version: requireCatalog(site).version, nodes, hasPods };
}

async function switchNode(process, { node, release, awaitsCopies }, { state, during }) {
  const { site } = process;
  if (awaitsCopies) await awaitAllCopies(process);
  const before = state.nodes.find(({ id }) => id === node);
  const host = login(site, node);
  if (before.host) host.link = release;
  await restartInTurn(process, node, during).catch((error) => {
    if (error instanceof Refusal && before.host) host.link = before.host.release;
    throw error;
  });
  if (before.isDrained) host.data.isDrained = false;
}

function finalizeCluster(site) {
  const running = new Set(
    requireMajority(site).members.map((node) => site.hosts[node].process?.release),
  );
  if (running.size > 1) throw new Failure('could-not', 'The upgrade is not complete');
  site.commit({ version: [...running][0] });
}

function reachReleases(process, chooseRelease) {
  const { site } = process;
  const acts = {
    // The operator sets the image between the plan and the run.
    'check-image': () => Object.assign(site.statefulSet, { image: chooseRelease() }),
    async snapshot({ destination }, { tell }) {
      const id = takeSnapshot(site, wayBackDescription);
      tell(`Snapshot before the upgrade: ${id}`);
      await process.step();
      if (destination) exportSnapshot(site, id);
    },
    start: ({ node }, { during }) => restartInTurn(process, node, during),
    await: ({ node }) => waitFor(process, () => site.isAlive(node), `${node} was not back`),
    switch: (task, run) => switchNode(process, task, run),
    undrain: ({ node }) => Object.assign(site.hosts[node].data, { isDrained: false }),
    'await-copies': () => awaitAllCopies(process),
    finalize: () => finalizeCluster(site),
  };
  return {
    observe() {
      const versions = readVersions(site);
      const ids = versions.nodes.map(({ id }) => id);
      const broken = ids.filter((id) => site.hosts[id].badRelease === chooseRelease());
      const defects = broken.map((node) => ({ node, output: ['engram: FAILED'] }));
      const turns = readTurns(site, ids, { keepsRelease: false });
      const startErrors = ids
        .map((node) => ({ node, output: readConfigErrors(site.hosts[node]) }))
        .filter(({ output }) => output.length > 0);
      return { ...versions, defects, damage: readDamage(site, ids), turns, startErrors };
    },
    act: (task, run) => acts[task.kind](task, run),
    measure: () => readVersions(site),
  };
}

export function upgrade(process, { options }) {
  const { to, only, destination, finalize = false } = options;
  if (!releases.includes(to)) throw new Failure('usage', 'Expected a known release');
  const rules = upgradeRules({ to, only, destination, finalize });
  return process.perform(
    rules,
    reachReleases(process, () => to),
    options,
  );
}

export function rollback(process, { options }) {
  if (process.site.statefulSet)
    throw new Failure('usage', 'The release of a pod comes from its manifests');
  const access = reachReleases(process, () => requireCatalog(process.site).version);
  return process.perform(rollbackRules(options.to), access, options);
}

export function finalize(process, { options }) {
  return process.perform(
    finalizeRules(options.destination),
    reachReleases(process, () => 'none'),
    options,
  );
}
