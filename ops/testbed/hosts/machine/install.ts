// Engram on the lab's Debian machines, with the shipped unit. Only this kind of host proves a page.
import { join } from 'node:path';
import { createRecorder, ownSandbox } from '../../../../lab/index.ts';
import type { Cluster, Installation } from '../../nodes/cluster.ts';
import { operatorEnvironment } from '../../nodes/environment.ts';
import { documentedAddress, giveSecrets, prepareCluster } from '../../nodes/prepare.ts';
import { clusterFiles, programs } from '../../state/layout.ts';
import type { ClusterRecord } from '../../state/record.ts';
import type { ClusterSpec } from '../../state/spec.ts';
import { publishControlMount } from './control-mount.ts';
import { createMachines, followNodes, type MachineSet, sharedFolder } from './create.ts';
import { renameMachines } from './identity.ts';
import { addCompanyAuthority, addForeignBackups, addRevokedKey } from './lived-in-secrets.ts';
import { enableUnit, filesOnMachine, serviceUser } from './node-files.ts';
import { provision } from './provision.ts';

export const onMachines: Installation = {
  async create(spec, folder) {
    const { base } = spec;
    if (base === undefined) throw new Error('machines need a base image');
    const draft = await prepareCluster(spec, folder, ownSandbox(), documentedAddress);
    const { record, machines } = await createMachines({ ...spec, record: draft, folder, base });
    return await clusterOn(machines, spec, record, folder);
  },
  environment: operatorEnvironment,
};

async function clusterOn(
  machines: MachineSet,
  spec: ClusterSpec,
  record: ClusterRecord,
  folder: string,
): Promise<Cluster> {
  await provision(machines, spec, { record, folder });
  if (spec.installed === 'all') giveSecrets(spec, folder, (id) => serviceUser(folder, id));
  if (spec.livedIn) addForeignBackups(clusterFiles(folder).share);
  if (spec.livedIn && spec.installed === 'all') {
    await addRevokedKey(machines, spec.livedIn.seed ?? 0);
    addCompanyAuthority(machines);
  }
  const hosts = followNodes(machines, folder);
  const reuse = async (next: ClusterSpec): Promise<Cluster> => {
    const { name, supervisor, pidView, sandbox } = record;
    const renamed = { ...next, record: { ...next.record, name, supervisor, pidView } };
    const nextRecord = await prepareCluster(renamed, folder, sandbox, documentedAddress);
    await renameMachines(
      machines,
      nextRecord.hosts.map(({ id }) => id),
      folder,
    );
    return await clusterOn(machines, next, nextRecord, folder);
  };
  const { reset } = machines;
  return {
    record,
    folder,
    hosts,
    enable: (id) => {
      enableUnit(folder, id);
      return filesOnMachine;
    },
    // The programs of a machine run only inside it.
    engramOutside: () => join(programs.bin, 'engram'),
    onReady: (final) => publishControlMount(machines.operator, final, folder),
    recordHosts: createRecorder([...machines.nodes, machines.operator], {
      folder: clusterFiles(folder).share,
      mount: sharedFolder,
    }),
    machineOf: (id) => machines.nodes.find(({ name }) => name === id),
    ...(reset && { recycling: { reset: () => reset(spec), reuse } }),
  };
}
