// Writes what depends on the order to machines with Engram: volumes, the current release, the operator's settings, no faults.
import { readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { writeFaultsFile } from '../faults/faults-file.ts';
import { clusterFiles } from '../layout.ts';
import { type ClusterRecord, usesTls } from '../state/record.ts';
import type { Order } from '../supervisor/order.ts';
import { secretsOfCluster } from '../supervisor/secrets.ts';
import type { Site } from './create.ts';
import { serviceUser } from './node-files.ts';
import { writeSettings } from './operator.ts';
import { attachVolume } from './volume.ts';

export async function furnishMachines(
  { nodes, operator }: Site,
  order: Order,
  { record, folder }: { readonly record: ClusterRecord; readonly folder: string },
): Promise<void> {
  if (order.dataVolume)
    for (const machine of nodes)
      await attachVolume(
        machine,
        order.installed === 'all' ? serviceUser(folder, machine.name) : [0, 0],
      );
  if (order.installed === 'nothing') return;
  const withEngram = order.installed === 'all' ? nodes : [];
  for (const { root } of [...withEngram, operator])
    symlinkSync(join('releases', order.version), join(root, 'opt/engram/current'));
  for (const { name } of withEngram) writeFaultsFile(folder, name);
  writeSettings(operator, {
    members: nodes.slice(0, order.nodes).map(({ name }) => name),
    apiKey: record.apiKey,
    ca: usesTls(record) ? readFileSync(clusterFiles(folder).ca, 'utf8') : undefined,
    secrets: secretsOfCluster(folder, record, order.secrets),
  });
}
