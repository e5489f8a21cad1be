// Creates the machines of a cluster: one per node, and one for the operator. Runs in the supervisor's own mount,
// network and pid namespaces, so everything ends with the supervisor.
import { mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeScript } from '../isolation/enter-script.ts';
import { asOperator, doorFolder } from '../isolation/place.ts';
import { clusterFiles, nodeFiles, programs } from '../layout.ts';
import { namespaceOf } from '../state/process.ts';
import type { ClusterRecord } from '../state/record.ts';
import { NodeHost } from '../supervisor/node-host.ts';
import type { Installed } from '../supervisor/order.ts';
import { type Base, provideArchive } from './base.ts';
import { groupOf, removeGroups } from './control-groups.ts';
import { Machine, run } from './machine.ts';
import { configOnMachine, dataOnMachine, linkNodeFiles } from './node-files.ts';
import { bringArchive, createKey, letIn, writeNewcomer, writeOperator } from './operator.ts';
import { prepareReset, type Reset } from './reset.ts';
import { UnitLauncher } from './unit-launcher.ts';

const prefixBits = 24;
/** A folder that all machines share, like a network share. */
const sharedFolder = '/mnt/backups';

const rootPath = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

const operatorName = 'operator';
const operatorHost = 9;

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
  const { record, folder, base, version, gateway } = options;
  const files = clusterFiles(folder);
  mkdirSync(files.door, { mode: 0o755 });
  const nodes = record.hosts.map(({ id }) => id);
  const places = [
    ...record.hosts.map(({ id, address }) => ({ name: id, address })),
    { name: operatorName, address: gateway.replace(/\d+$/, String(operatorHost)) },
  ];
  await connectMachines(places, gateway);
  const { installed } = options;
  const [, debian] = base;
  const machines = places.map(({ name, address }) => {
    const door = name === operatorName ? [`${files.door}:${doorFolder}/${record.name}`] : [];
    return new Machine({
      name,
      address,
      folder: join(folder, name),
      group: groupOf(record, name),
      shared: [`${files.share}:${sharedFolder}`, ...door],
    });
  });
  const names = ['127.0.0.1 localhost', ...places.map(({ name, address }) => `${address} ${name}`)];
  const key = await createKey(folder);
  for (const machine of machines) {
    const isOperator = machine.name === operatorName;
    const isReady = installed === 'all' || (installed === 'operator' && isOperator);
    await machine.mount(isReady ? base : [debian]);
    machine.write('etc/hostname', `${machine.name}\n`);
    machine.write('etc/hosts', `${names.join('\n')}\n`);
    machine.write('etc/machine-id', '');
    // The account that the documentation page for the operator's host creates.
    if (!isReady && (isOperator || installed === 'operator'))
      await machine.script(programs.accounts);
    letIn(machine, key, isOperator || installed !== 'nothing' ? 'ops' : 'debian');
    if (isOperator && isReady) await writeOperator(machine, key, nodes);
    else if (isOperator) writeNewcomer(machine, key);
    else linkNodeFiles(folder, machine.name);
    if (isOperator && installed !== 'all') bringArchive(machine, await provideArchive(version));
    machine.boot();
  }
  await Promise.all(machines.map((machine) => machine.up()));
  const [operator] = machines.splice(-1);
  if (operator === undefined) throw new Error('there is no operator');
  for (const machine of machines) {
    const { enter, login } = nodeFiles(folder, machine.name);
    writeScript(enter, asRoot(machine));
    writeScript(login, machine.enter(asOperator));
  }
  const place = {
    ...record.place,
    operator: { pid: operator.leader, network: namespaceOf('net', operator.leader) },
  };
  const reset = options.owner ? await resetOf([...machines, operator], files.share) : undefined;
  return { record: { ...record, place }, site: { nodes: machines, operator, reset } };
}

/** Begins to follow the `engram` unit of every node, with an empty log. */
export function followNodes({ nodes }: Site, folder: string): readonly NodeHost[] {
  return nodes.map((machine) => {
    const { log } = nodeFiles(folder, machine.name);
    writeFileSync(log, '');
    return new NodeHost(machine.name, new UnitLauncher(machine, log), log);
  });
}

async function resetOf(machines: readonly Machine[], share: string): Promise<Reset> {
  const resets = await Promise.all(machines.map(prepareReset));
  return async () => {
    const differences = await Promise.all(resets.map((reset) => reset()));
    for (const name of readdirSync(share)) rmSync(join(share, name), { recursive: true });
    return differences.find(Boolean);
  };
}

/** Unmounts the disks of stopped machines, so that their folders can be removed, and removes their control groups. */
export async function removeMachines(record: ClusterRecord, folder: string): Promise<void> {
  for (const name of [...record.hosts.map(({ id }) => id), operatorName])
    await run(['umount', '--lazy', join(folder, name, 'root')]).catch(() => undefined);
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

async function connectMachines(
  places: readonly { readonly name: string; readonly address: string }[],
  gateway: string,
): Promise<void> {
  for (const { name } of places) await run(['ip', 'netns', 'add', name]);
  const lines = [
    'link add br0 type bridge',
    `address add ${gateway}/${prefixBits} dev br0`,
    'link set br0 up',
    ...places.flatMap(({ name }, index) => [
      `link add veth${index + 1} type veth peer name host0 netns ${name}`,
      `link set veth${index + 1} master br0 up`,
    ]),
  ];
  await run(['ip', '-batch', '-'], `${lines.join('\n')}\n`);
  for (const { name, address } of places) {
    const own = [
      'link set lo up',
      `address add ${address}/${prefixBits} dev host0`,
      'link set host0 up',
    ];
    await run(['ip', '-netns', name, '-batch', '-'], `${own.join('\n')}\n`);
  }
}
