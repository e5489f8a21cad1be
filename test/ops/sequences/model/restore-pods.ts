// The access of `backup restore` and its revert to the pods of the model, which get new volumes and keep their old ones.
import { Failure } from '../../../../ops/cli/failure.ts';
import { chooseReader } from '../../../../ops/procedures/backup/nodes.ts';
import {
  findRecord,
  podRestoreRules,
  podRevertRules,
} from '../../../../ops/procedures/backup/pods.ts';
import { archiveLog, askBackups } from './location.ts';
import { awaitAllCopies } from './readings.ts';
import { countWrites, createRestored, measureNodes, readNodeData, readRequest } from './restore.ts';

export function restorePods(process, { options }) {
  const { site, step } = process;
  const request = readRequest(options);
  if (options.without) throw new Failure('usage', 'Every pod gets a new volume');
  const set = site.statefulSet;
  const listRunning = () => site.all.filter((host) => host.process);

  async function observe() {
    const hosts = listRunning().map(readNodeData);
    const records = [...set.restores.values()].map(({ record }) => record);
    const isAsked = !options.revert && hosts.length > 0 && !findRecord(request, { records });
    return {
      ...{ nowMs: site.now, records, hosts, trials: [], goneVolumes: [] },
      claims: site.all.flatMap(({ name, data }) =>
        data ? { pod: name, epoch: data.claimEpoch ?? 0 } : [],
      ),
      counts: countWrites(site, request, hosts),
      backup: isAsked
        ? await askBackups(site, site.hosts[chooseReader(hosts).node], request.targetMs)
        : undefined,
    };
  }
  async function replaceVolumes(choose) {
    set.replicas = 0;
    for (const host of site.all) {
      host.isEnabled = false;
      site.stop(host);
    }
    for (const host of site.all) {
      await step();
      host.data = choose(host) ?? null;
    }
  }
  const readKept = () => {
    if (set.restores.has(request.targetMs)) return set.restores.get(request.targetMs);
    throw new Failure('could-not', 'The ConfigMap is missing');
  };
  const acts = {
    archive: () => listRunning().map((host) => archiveLog(site, host)),
    keep({ record }, { state }) {
      const volumes = new Map(site.all.map(({ name, data }) => [name, data]));
      set.restores.set(request.targetMs, { record, volumes, chosen: state.backup.chosen });
    },
    stop: ({ record }) =>
      replaceVolumes(({ data }) => (data?.claimEpoch === record.epoch ? data : null)),
    async fill({ record: { pods, epoch } }) {
      const kept = readKept();
      for (const pod of pods) {
        site.hosts[pod].data ??= {
          ...createRestored(site, kept.chosen, { ...request, epoch }),
          claimEpoch: epoch,
        };
        await step();
      }
      kept.record = { ...kept.record, stage: 'restored' };
    },
    swap: () => replaceVolumes(({ name }) => readKept().volumes.get(name)),
    async start({ count }) {
      set.replicas = count;
      for (const host of site.all.slice(0, count).filter((one) => !one.process)) {
        Object.assign(host, { isEnabled: true, link: set.image, configuration: 'other' });
        site.start(host);
      }
      await awaitAllCopies(process);
    },
    forget: () => set.restores.delete(request.targetMs),
  };
  const access = {
    observe,
    act: (task, run) => acts[task.kind](task, run),
    measure: () =>
      measureNodes(
        site,
        site.all.slice(0, set.replicas).map(({ name }) => name),
      ),
  };
  return process.perform(
    (options.revert ? podRevertRules : podRestoreRules)(request),
    access,
    options,
  );
}
