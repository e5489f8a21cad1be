// Command prefixes that run something in a cluster's sandbox, as its operator, or on a node's host.

import { kindOf, noGreeting, nsenter } from '../../../lab/index.ts';
import { installationOf } from '../hosts/installations.ts';
import { asOperator } from '../hosts/machine/operator.ts';
import { controlMountPath, nodeFiles } from '../state/layout.ts';
import type { ClusterRecord } from '../state/record.ts';

/** `folder`: the cluster's state folder. */
export function sandboxPrefix(
  record: ClusterRecord,
  folder: string,
  directory: string,
): readonly string[] {
  const { environment, onEntering = [] } = installationOf(record);
  const variables = Object.entries(environment(record, folder));
  return [
    ...kindOf(record).enter(record.sandbox, directory),
    ...onEntering,
    ...variables.map(([name, value]) => `${name}=${value}`),
  ];
}

/** Command prefix for a command that runs as the operator of this cluster. */
export function operatorPrefix(
  record: ClusterRecord,
  folder: string,
  directory: string,
): readonly string[] {
  const machine = ontoOperatorMachine(record);
  if (machine === undefined) return sandboxPrefix(record, folder, directory);
  return [
    ...machine,
    ...asOperator,
    noGreeting,
    // Only commands about test clusters need it.
    `ENGRAM_OPS_HOME=${controlMountPath}`,
  ];
}

/** Command prefix for root on the operator's machine; undefined if the hosts are not machines. */
export function ontoOperatorMachine({ sandbox }: ClusterRecord): readonly string[] | undefined {
  const { pid, operator } = sandbox;
  if (pid === undefined || operator === undefined) return undefined;
  return [...nsenter(pid, []), ...nsenter(operator.pid, ['--uts', '--ipc'])];
}

/** Only valid inside the sandbox. */
export function hostPrefix(folder: string, id: string): readonly string[] {
  return [nodeFiles(folder, id).enter];
}
