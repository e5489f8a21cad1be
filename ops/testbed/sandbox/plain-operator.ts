// The command prefix for an operator who knows the cluster as one knows a real one, and cannot reach its supervisor.
import { basename, join } from 'node:path';
import { kindOf } from '../../../lab/index.ts';
import { ports } from '../../client/ports.ts';
import { asOperator } from '../hosts/machine/operator.ts';
import { clusterFiles, controlMountPath } from '../state/layout.ts';
import { type ClusterRecord, usesTls } from '../state/record.ts';
import { ontoOperatorMachine, sandboxPrefix } from './prefixes.ts';

/** `members`: the names of the hosts that have a node. */
export function plainOperatorPrefix(
  record: ClusterRecord,
  folder: string,
  { directory, members }: { readonly directory: string; readonly members: readonly string[] },
): readonly string[] {
  const machine = ontoOperatorMachine(record);
  const files = clusterFiles(folder);
  if (machine !== undefined)
    return [
      ...machine,
      'sh',
      join(controlMountPath, record.name, basename(files.hide)),
      ...asOperator,
    ];
  const scheme = usesTls(record) ? 'https' : 'http';
  const nodes = record.hosts
    .filter(({ id }) => members.includes(id))
    .map(({ id, url }) => (kindOf(record).isIsolated ? `${scheme}://${id}:${ports.http}` : url));
  const { monitoring } = record;
  return [
    ...sandboxPrefix(record, folder, directory),
    'env',
    ...['ENGRAM_CLUSTER', 'PROMETHEUS_URL', 'ALERTMANAGER_URL'].flatMap((name) => ['-u', name]),
    // Without the variable, the default folder would have this cluster.
    'ENGRAM_OPS_HOME=/dev/null',
    // The stand-ins, such as `ssh`, still have to find the hosts.
    `ENGRAM_HOST_FOLDERS=${folder}`,
    // The caller's saved settings are about another cluster.
    `XDG_CONFIG_HOME=${files.settings}`,
    `CLUSTER_NODES=${nodes.join()}`,
    ...(monitoring === undefined
      ? []
      : [`PROMETHEUS_URL=${monitoring.prometheus}`, `ALERTMANAGER_URL=${monitoring.alertmanager}`]),
  ];
}
