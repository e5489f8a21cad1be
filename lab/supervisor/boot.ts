// Writes the disks of a lab's hosts, and boots them.
import { chmodSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { cleanEnvironment, type Host, unitOf } from '../file/host.ts';
import { gateway, operatorHost, type PlannedFile, sharedFolder } from '../file/plan.ts';
import type { Service } from '../file/schema.ts';
import { finishFurnishing, furnishDisk } from '../lived-in/furnish.ts';
import { authorizeKey, createKey, type SshKey, writeHostNames } from '../machines/access.ts';
import { groupOf } from '../machines/control-groups.ts';
import { allowReboots } from '../machines/debian.ts';
import { Machine } from '../machines/machine.ts';
import { createBridge } from '../machines/network.ts';
import { groupOwner, labFiles } from '../state/labs.ts';
import { LabError, lastLines } from '../system/error.ts';
import { attempt } from '../system/run.ts';
import { controlMount, user, writeLogins } from './logins.ts';
import type { LabSpec } from './protocol.ts';

export async function bootHosts(spec: LabSpec): Promise<readonly Host[]> {
  const { record, plan, layers } = spec;
  const { folder, shared, control } = labFiles(record.name);
  for (const path of [shared, control]) mkdirSync(path);
  chmodSync(shared, 0o1777);
  const [key] = await Promise.all([createKey(folder), createBridge(gateway)]);
  const hosts = plan.hosts.map((host, index) => {
    const slot = `machine-${index}`;
    const machine = new Machine({
      ...host,
      slot,
      folder: join(folder, slot),
      group: groupOf(groupOwner(record.reaper.pid), slot),
      shared: [
        `${shared}:${sharedFolder}`,
        ...(host.name === operatorHost ? [`${control}:${controlMount}`] : []),
      ],
      onUp: (booted) => writeLogins(booted, spec),
    });
    return { ...host, machine };
  });
  const machines = hosts.map(({ machine }) => machine);
  for (const host of hosts) {
    await host.machine.mount(layers[host.name] ?? []);
    writeHostNames(host.machine, machines);
    await install(host, key);
    if (host.furnishing) await furnishDisk(host.machine, host.furnishing);
    await host.machine.boot();
  }
  await Promise.all(machines.map((machine) => machine.up()));
  await Promise.all(
    hosts.map(({ machine, furnishing }) => furnishing && finishFurnishing(machine, furnishing)),
  );
  return hosts;
}

/** Debian enables a unit with its package. While this file exists, the unit does not start with default settings. */
export function firstBootFile(service: Service): string {
  return `/etc/systemd/system/${unitOf(service)}.d/first-boot.conf`;
}

async function install({ machine, files, service }: Host, key: SshKey): Promise<void> {
  machine.write('etc/machine-id', '');
  allowReboots(machine);
  if (machine.name === operatorHost) {
    const hostKey = readFileSync(join(machine.root, 'etc/ssh/ssh_host_ed25519_key.pub'), 'utf8');
    machine.write('etc/ssh/ssh_known_hosts', `* ${hostKey}`);
    machine.write(`home/${user}/.ssh/id_ed25519`, key.secret, 0o600);
  }
  authorizeKey(machine, key, user);
  if (service?.data) await onDisk(machine, ownVolume, [service.data, `${service.dataMiB}m`]);
  if (service) {
    const path = firstBootFile(service);
    await writeFile(machine, { path, text: `[Unit]\nConditionPathExists=!${path}\n` });
  }
  for (const file of files) await writeFile(machine, file);
}

/** It keeps the owner and the files that a package has given the folder. */
const ownVolume = `mkdir -p "$1"; cd "$1"
mount --no-mtab -t tmpfs -o "size=$2" data "$1"
tar --create . | tar --extract --directory "$1"`;

/** A file that exists keeps its owner and mode. */
function writeFile(machine: Machine, file: PlannedFile): Promise<void> {
  const script = `mkdir -p "$(dirname "$1")"; cat >"$1"${file.isExecutable ? '; chmod +x "$1"' : ''}`;
  return onDisk(
    machine,
    script,
    [file.path],
    'text' in file ? file.text : readFileSync(file.copyOf),
  );
}

/** Inside the machine's root, so that an absolute link there cannot lead to the real host. */
async function onDisk(
  { root, name }: Machine,
  script: string,
  args: readonly string[],
  input: string | Uint8Array = '',
): Promise<void> {
  const command = [...cleanEnvironment, 'chroot', root, 'sh', '-euc', script, 'sh', ...args];
  const { failed, stderr } = await attempt(command, { input });
  if (failed)
    throw new LabError(
      'machine-failed',
      `Could not create \`${args[0]}\` on \`${name}\``,
      lastLines(stderr),
    );
}
