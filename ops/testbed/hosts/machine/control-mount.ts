// The folder through which commands on the operator's machine reach the supervisor.
import { chmodSync, copyFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { type Machine, shareControl } from '../../../../lab/index.ts';
import { clusterFiles, controlMountPath } from '../../state/layout.ts';
import { type ClusterRecord, clusters, usesTls } from '../../state/record.ts';
import { addClusterId, addMonitoring } from './operator.ts';

/** Where a test keeps files on the operator's machine that the operator is not to see. */
const scenarioFolder = '/run/scenario';

const hideScript = `exec unshare --mount --propagation slave sh -ec '
for folder in ${controlMountPath} ${scenarioFolder}; do mount -n -t tmpfs -o ro,mode=755 tmpfs "$folder"; done
exec "$@"' sh "$@"
`;

/** The supervisor must be listening already. */
export function publishControlMount(
  operator: Machine,
  record: ClusterRecord,
  folder: string,
): void {
  const { ca, controlMount, hide } = clusterFiles(folder);
  shareControl(folder, controlMount);
  if (usesTls(record)) copyFileSync(ca, join(controlMount, basename(ca)));
  const notes = `/proc/${operator.leader}/root${scenarioFolder}`;
  mkdirSync(notes);
  chmodSync(notes, 0o777);
  writeFileSync(hide, hideScript);
  if (record.clusterId !== undefined) addClusterId(operator, record.clusterId);
  if (record.monitoring !== undefined) addMonitoring(operator, record.monitoring);
  clusters.write(controlMount, { ...record, phase: 'running' });
}
