// Creates the machines of a cluster: one per node, and one for the operator. Runs in the supervisor's own mount,
// network and pid namespaces, so everything ends with the supervisor.
import { mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import * as shlex from 'shlex';
import {
  allowReboots,
  authorizeKey,
  createBridge,
  createKey,
  detachVolume,
  finishFurnishing,
  furnishDisk,
  groupOf,
  Machine,
  namespaceOf,
  prepareReset,
  type SshKey,
  writeHostNames,
} from '../../../../lab/index.ts';
import { writeScript } from '../../nodes/enter-script.ts';
import { NodeHost } from '../../nodes/node-host.ts';
import { gateway } from '../../nodes/prepare.ts';
import { clusterFiles, controlMountPath, nodeFiles, programs } from '../../state/layout.ts';
import { type ClusterRecord, clusters } from '../../state/record.ts';
import type { Base, ClusterSpec, Installed, LivedIn } from '../../state/spec.ts';
import { provideArchive } from './base.ts';
import { filesWithNames, linkMachine, writeKnownHosts } from './identity.ts';
import { planFurnishing, writeSshNames } from './lived-in.ts';
import {
  configOnMachine,
  dataOnMachine,
  dataVolume,
  linkNodeFiles,
  provideVolume,
} from './node-files.ts';
import { asOperator, bringArchive, writeFirstLoginKey, writeOperator } from './operator.ts';
import { UnitLauncher } from './unit-launcher.ts';

/** A folder that all machines share, like a network share. */
export const sharedFolder = '/mnt/backups';

const rootPath = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

const operatorName = 'operator';
const operatorHost = 9;

/** Takes the spec of the cluster that has ended. Resolves to undefined if all is as it was, otherwise to the first difference. */
type Reset = (spec: ClusterSpec) => Promise<string | undefined>;

export type MachineSet = {
  readonly nodes: readonly Machine[];
  readonly operator: Machine;
  /** Returns all machines to their state after the boot; absent if they are not to be used again. */
  readonly reset: Reset | undefined;
};

export type MachineSetOptions = {
  readonly record: ClusterRecord;
  readonly folder: string;
  readonly base: Base;
  /** The release whose archive the operator has, if it is not installed. */
  readonly version: string;
  readonly installed: Installed;
  /** Undefined if the machines are not to be used again. */
  readonly owner: string | undefined;
  readonly dataVolume: boolean;
  readonly livedIn?: LivedIn | undefined;
};

/** Boots all machines. Resolves when all of them accept logins. */
export async function createMachines(options: MachineSetOptions): Promise<{
  readonly record: ClusterRecord;
  readonly machines: MachineSet;
}> {
  const { record, folder } = options;
  const files = clusterFiles(folder);
  mkdirSync(files.controlMount, { mode: 0o755 });
  await createBridge(gateway);
  const share = `${files.share}:${sharedFolder}`;
  // No host name has an underscore.
  const slotOf = (slot: string) => ({
    slot,
    folder: join(folder, `_${slot}`),
    group: groupOf(clusters.groupOwnerOf(record), slot),
  });
  const nodes = record.hosts.map(
    ({ id, address }, index) =>
      new Machine({
        name: id,
        address,
        shared: [share],
        ...slotOf(`machine-${index + 1}`),
        onUp: (machine) => writeEntrances(machine, folder),
      }),
  );
  const operator = new Machine({
    name: operatorName,
    ...slotOf(operatorName),
    onUp: () => {},
    address: gateway.replace(/\d+$/, String(operatorHost)),
    shared: [share, `${files.controlMount}:${controlMountPath}/${record.name}`],
  });
  await bootMachines(nodes, operator, options);
  const sandbox = {
    ...record.sandbox,
    operator: { pid: operator.leader, network: namespaceOf('net', operator.leader) },
  };
  const reset = options.owner ? await resetOf(nodes, operator, files.share) : undefined;
  return { record: { ...record, sandbox }, machines: { nodes, operator, reset } };
}

async function bootMachines(
  nodes: readonly Machine[],
  operator: Machine,
  options: MachineSetOptions,
): Promise<void> {
  const { folder, installed, livedIn } = options;
  const key = await createKey(folder);
  const all = [...nodes, operator];
  const furnishings = nodes.map(
    ({ name }) => livedIn && planFurnishing(livedIn, name, options.dataVolume),
  );
  for (const [index, machine] of all.entries()) {
    const furnishing = furnishings[index];
    await install(
      machine,
      key,
      livedIn?.layers[furnishing?.firewall ?? operatorName] ?? [],
      options,
    );
    writeHostNames(machine, all);
    if (furnishing) {
      await provideVolume(machine, options, folder);
      await furnishDisk(machine, furnishing);
    }
    await machine.boot();
  }
  if (installed !== 'nothing') writeKnownHosts(operator, nodes);
  if (installed !== 'nothing' && livedIn) writeSshNames(operator, nodes);
  await Promise.all(
    all.map(async (machine, index) => {
      await machine.up();
      if (furnishings[index]) await finishFurnishing(machine, furnishings[index]);
    }),
  );
}

/** Mounts the machine's disk, and writes what it has at its first boot. */
async function install(
  machine: Machine,
  key: SshKey,
  packages: readonly string[],
  options: MachineSetOptions,
): Promise<void> {
  const { folder, base, version, installed } = options;
  const [engram, debian] = base;
  const isOperator = machine.name === operatorName;
  const isReady = installed === 'all' || (installed === 'operator' && isOperator);
  await machine.mount([...(isReady ? [engram] : []), ...packages, debian]);
  machine.write('etc/machine-id', '');
  allowReboots(machine);
  // The account that the documentation page for the operator's host creates.
  if (!isReady && (isOperator || installed === 'operator')) await machine.script(programs.accounts);
  authorizeKey(machine, key, isOperator || installed !== 'nothing' ? 'ops' : 'debian');
  if (isOperator && isReady) await writeOperator(machine, key);
  else if (isOperator) writeFirstLoginKey(machine, key);
  else {
    linkMachine(machine, folder);
    linkNodeFiles(folder, machine.name);
  }
  if (isOperator && installed !== 'all') bringArchive(machine, await provideArchive(version));
}

/** The scripts that lead onto a node's machine; they hold for one boot. */
function writeEntrances(machine: Machine, folder: string): void {
  const { enter, login } = nodeFiles(folder, machine.name);
  writeScript(enter, asRoot(machine));
  writeScript(login, machine.enter(asOperator).map(shlex.quote));
}

/** Begins to follow the `engram` unit of every node, with an empty log. */
export function followNodes({ nodes }: MachineSet, folder: string): readonly NodeHost[] {
  return nodes.map((machine) => {
    const { log } = nodeFiles(folder, machine.name);
    writeFileSync(log, '');
    return new NodeHost(machine.name, new UnitLauncher(machine, log), log);
  });
}

async function resetOf(
  nodes: readonly Machine[],
  operator: Machine,
  share: string,
): Promise<Reset> {
  const options = {
    unit: 'engram',
    rewritten: filesWithNames,
    mounted: [basename(controlMountPath)],
  };
  const resets = await Promise.all([...nodes, operator].map((one) => prepareReset(one, options)));
  return async (spec) => {
    if (spec.dataVolume) await Promise.all(nodes.map((node) => detachVolume(node, dataVolume)));
    const differences = await Promise.all(resets.map((reset) => reset()));
    for (const name of readdirSync(share)) rmSync(join(share, name), { recursive: true });
    return differences.find(Boolean);
  };
}

/** Command prefix for root on the machine. */
function asRoot(machine: Machine): readonly string[] {
  const environment = [
    ...['HOME=/root', 'USER=root', 'LANG=C.UTF-8', `PATH=${rootPath}`],
    `ENGRAM_CONFIG=${configOnMachine}`,
    `ENGRAM_DATA_DIR=${dataOnMachine}`,
  ];
  return machine.enter(['env', '--ignore-environment', '--chdir=/root', ...environment]);
}
