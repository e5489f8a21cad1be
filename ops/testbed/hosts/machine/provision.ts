// Writes what depends on the spec to machines with Engram: volumes, the current release, the operator's settings, no faults.
import { readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { writeFaultsFile } from '../../nodes/faults-file.ts';
import { secretsOfCluster } from '../../nodes/secrets.ts';
import { clusterFiles } from '../../state/layout.ts';
import { type ClusterRecord, usesTls } from '../../state/record.ts';
import type { ClusterSpec } from '../../state/spec.ts';
import type { MachineSet } from './create.ts';
import { provideVolume } from './node-files.ts';
import { writeSettings } from './operator.ts';

export async function provision(
  { nodes, operator }: MachineSet,
  spec: ClusterSpec,
  { record, folder }: { readonly record: ClusterRecord; readonly folder: string },
): Promise<void> {
  // Lived-in machines have it since their boot, for the neighbour.
  if (!spec.livedIn) for (const machine of nodes) await provideVolume(machine, spec, folder);
  if (spec.installed === 'nothing') return;
  const withEngram = spec.installed === 'all' ? nodes : [];
  for (const { root } of [...withEngram, operator])
    symlinkSync(join('releases', spec.version), join(root, 'opt/engram/current'));
  for (const { name } of withEngram) writeFaultsFile(folder, name);
  writeSettings(operator, {
    members: nodes.slice(0, spec.nodes).map(({ name }) => name),
    apiKey: record.apiKey,
    ca: usesTls(record) ? readFileSync(clusterFiles(folder).ca, 'utf8') : undefined,
    secrets: secretsOfCluster(folder, record, spec.secrets),
  });
}
