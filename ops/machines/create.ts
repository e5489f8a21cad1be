// Creates the machines of a cluster: one per node, and one for the operator. Runs in the supervisor's own mount,
// network and pid namespaces, so everything ends with the supervisor.
import { mkdirSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeScript } from '../isolation/enter-script.ts';
import { asOperator, doorFolder } from '../isolation/place.ts';
import { clusterFiles, nodeFiles, programs } from '../layout.ts';
import { namespaceOf } from '../state/process.ts';
import type { ClusterRecord } from '../state/record.ts';
import { NodeHost } from '../supervisor/node-host.ts';
import type { Installed, Order } from '../supervisor/order.ts';
import { type Base, provideArchive } from './base.ts';
import { groupOf, removeGroups } from './control-groups.ts';
import { linkMachine, writeHostNames, writeKnownHosts } from './identity.ts';
import { Machine } from './machine.ts';
import { createBridge } from './network.ts';
import { configOnMachine, dataOnMachine, linkNodeFiles } from './node-files.ts';
import {
  bringArchive,
  createKey,
  type Key,
  letIn,
  writeNewcomer,
  writeOperator,
} from './operator.ts';
import { prepareReset } from './reset.ts';
import { run } from './run.ts';
import { UnitLauncher } from './unit-launcher.ts';
import { detachVolume } from './volume.ts';

/** A folder that all machines share, like a network share. */
const sharedFolder = '/mnt/backups';

const rootPath = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

const operatorName = 'operator';
const operatorHost = 9;

/** Takes the order that has ended. Resolves to undefined if all is as it was, otherwise to the first difference. */
type Reset = (order: Order) => Promise<string | undefined>;

export type Site = {
  readonly nodes: readonly Machine[];
  readonly operator: Machine;
  /** Returns all machines to their state after the boot; absent if they are not to be used again. */
  readonly reset: Reset | undefined;
};

export type SiteOptions = {
  readonly record: ClusterRecord;
  readonly folder: string;
  readonly base: Base;
  /** The release whose archive the operator has, if it is not installed. */
  readonly version: string;
  readonly installed: Installed;
  /** Undefined if the machines are not to be used again. */
  readonly owner: string | undefined;
  /** The supervisor's address on the bridge. */
  readonly gateway: string;
};

/** Boots all machines. Resolves when all of them accept logins. */
export async function createMachines(options: SiteOptions): Promise<{
  readonly record: ClusterRecord;
  readonly site: Site;
}> {
  const { record, folder, gateway } = options;
  const files = clusterFiles(folder);
  mkdirSync(files.door, { mode: 0o755 });
  await createBridge(gateway);
  const share = `${files.share}:${sharedFolder}`;
  // No host name has an underscore.
  const placeOf = (slot: string) => ({
    slot,
    folder: join(folder, `_${slot}`),
    group: groupOf(record, slot),
  });
  const nodes = record.hosts.map(
    ({ id, address }, index) =>
      new Machine({
        ...{ name: id, address, shared: [share], ...placeOf(`machine-${index + 1}`) },
        onUp: (machine) => writeEntrances(machine, folder),
      }),
  );
  const operator = new Machine({
    ...{ name: operatorName, ...placeOf(operatorName), onUp: () => {} },
    address: gateway.replace(/\d+$/, String(operatorHost)),
    shared: [share, `${files.door}:${doorFolder}/${record.name}`],
  });
  const key = await createKey(folder);
  const all = [...nodes, operator];
  for (const machine of all) {
    await install(machine, key, options);
    writeHostNames(machine, all);
    if (machine === operator && options.installed !== 'nothing') writeKnownHosts(operator, nodes);
    await machine.boot();
  }
  await Promise.all(all.map((machine) => machine.up()));
  const place = {
    ...record.place,
    operator: { pid: operator.leader, network: namespaceOf('net', operator.leader) },
  };
  const reset = options.owner ? await resetOf(nodes, operator, files.share) : undefined;
  return { record: { ...record, place }, site: { nodes, operator, reset } };
}

/** Mounts the machine's disk, and writes what it has at its first boot. */
async function install(machine: Machine, key: Key, options: SiteOptions): Promise<void> {
  const { folder, base, version, installed } = options;
  const [, debian] = base;
  const isOperator = machine.name === operatorName;
  const isReady = installed === 'all' || (installed === 'operator' && isOperator);
  await machine.mount(isReady ? base : [debian]);
  machine.write('etc/machine-id', '');
  allowReboots(machine);
  // The account that the documentation page for the operator's host creates.
  if (!isReady && (isOperator || installed === 'operator')) await machine.script(programs.accounts);
  letIn(machine, key, isOperator || installed !== 'nothing' ? 'ops' : 'debian');
  if (isOperator && isReady) await writeOperator(machine, key);
  else if (isOperator) writeNewcomer(machine, key);
  else {
    linkMachine(machine, folder);
    linkNodeFiles(folder, machine.name);
  }
  if (isOperator && installed !== 'all') bringArchive(machine, await provideArchive(version));
}

/** Switches on what the image leaves out for a fast boot: /etc/fstab, and logind when `systemctl reboot` calls it. */
function allowReboots({ root }: Machine): void {
  const masks = [
    'system-generators/systemd-fstab-generator',
    'system/systemd-logind.service',
    'system/dbus-org.freedesktop.login1.service',
  ];
  for (const mask of masks) rmSync(join(root, 'etc/systemd', mask));
  symlinkSync(
    '/dev/null',
    join(root, 'etc/systemd/system/multi-user.target.wants/systemd-logind.service'),
  );
}

/** The scripts that lead onto a node's machine; they hold for one boot. */
function writeEntrances(machine: Machine, folder: string): void {
  const { enter, login } = nodeFiles(folder, machine.name);
  writeScript(enter, asRoot(machine));
  writeScript(login, machine.enter(asOperator));
}

/** Begins to follow the `engram` unit of every node, with an empty log. */
export function followNodes({ nodes }: Site, folder: string): readonly NodeHost[] {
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
  const resets = await Promise.all([...nodes, operator].map(prepareReset));
  return async ({ dataVolume }) => {
    if (dataVolume) await Promise.all(nodes.map(detachVolume));
    const differences = await Promise.all(resets.map((reset) => reset()));
    for (const name of readdirSync(share)) rmSync(join(share, name), { recursive: true });
    return differences.find(Boolean);
  };
}

/** Unmounts the disks of stopped machines, so that their folders can be removed, and removes their control groups. */
export async function removeMachines(
  { nodes, operator }: Site,
  record: ClusterRecord,
): Promise<void> {
  for (const { root } of [...nodes, operator])
    await run(['umount', '--lazy', root]).catch(() => undefined);
  removeGroups(record);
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
