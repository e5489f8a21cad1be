// Writes the disks of a lab's hosts, and boots them.
import { chmodSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Host, unitOf } from '../file/host.ts';
import {
  addressOf,
  gateway,
  monitoringHost,
  operatorHost,
  sharedFolder,
  user,
} from '../file/plan.ts';
import type { Service } from '../file/schema.ts';
import { finishFurnishing, furnishDisk } from '../lived-in/furnish.ts';
import {
  authorizeKey,
  createKey,
  readKey,
  type SshKey,
  writeHostNames,
} from '../machines/access.ts';
import { groupOf } from '../machines/control-groups.ts';
import { allowReboots } from '../machines/debian.ts';
import { Machine } from '../machines/machine.ts';
import { createBridge } from '../machines/network.ts';
import { proxyPort } from '../machines/package-proxy.ts';
import { labFiles, labs } from '../state/labs.ts';
import { mountVolumes, writeFile } from './disk.ts';
import { controlMount, writeLogins } from './logins.ts';
import { forwardPackages } from './package-route.ts';
import { copyCommonFiles, restoreDisk } from './saved-disks.ts';
import type { FileLabSpec } from './spec.ts';

export async function bootHosts(spec: FileLabSpec): Promise<readonly Host[]> {
  const { record, plan, layers, restoreFrom } = spec;
  const { folder, shared, control } = labFiles(record.name);
  for (const path of [shared, control]) mkdirSync(path);
  chmodSync(shared, 0o1777);
  await Promise.all([
    restoreFrom ? copyCommonFiles(restoreFrom, folder) : createKey(folder),
    createBridge(gateway),
  ]);
  if (plan.deploy !== undefined) await forwardPackages(record.name);
  const hosts = plan.hosts.map((host, index) => {
    const slot = `machine-${index}`;
    const machine = new Machine({
      ...host,
      slot,
      // Nothing answers there. Ansible takes a host's address from its default route.
      router: plan.deploy === undefined ? undefined : addressOf(2),
      folder: join(folder, slot),
      group: groupOf(labs.groupOwnerOf(record), slot),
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
    if (restoreFrom && isSaved(host)) await restoreDisk(host, restoreFrom, layers[host.name] ?? []);
    else {
      await host.machine.mount(layers[host.name] ?? []);
      writeHostNames(host.machine, machines);
      await install(host, readKey(folder), spec);
    }
    await host.machine.boot();
  }
  await Promise.all(machines.map((machine) => machine.up()));
  if (restoreFrom) return hosts;
  await Promise.all(
    hosts.map(({ machine, furnishing }) => furnishing && finishFurnishing(machine, furnishing)),
  );
  return hosts;
}

/** With `reuse`. The monitoring is always new, and so has no samples or alerts of another lab. */
export function isSaved({ name }: Host): boolean {
  return name !== monitoringHost;
}

/** Debian enables a unit with its package. While this file exists, the unit does not start with default settings. */
export function firstBootFile(service: Service): string {
  return `/etc/systemd/system/${unitOf(service)}.d/first-boot.conf`;
}

const aptSettings = `Acquire::http::Proxy "http://${gateway}:${proxyPort}";
Acquire::http::Pipeline-Depth "0";
Acquire::Languages "none";
DPkg::Options:: "--force-unsafe-io";
`;

async function install(host: Host, key: SshKey, { plan, layers }: FileLabSpec): Promise<void> {
  const { machine, files, services, furnishing } = host;
  machine.write('etc/machine-id', '');
  allowReboots(machine);
  if (machine.name === operatorHost) writeSshSettings(machine, key, layers);
  authorizeKey(machine, key, user);
  if (plan.deploy !== undefined) {
    machine.write('etc/apt/apt.conf.d/20lab', aptSettings);
    // With a default route, each unknown name would wait for the name server of the real host.
    await writeFile(machine, { path: '/etc/resolv.conf', text: '' });
  }
  await mountVolumes(host);
  for (const path of services.map(firstBootFile))
    await writeFile(machine, { path, text: `[Unit]\nConditionPathExists=!${path}\n` });
  for (const file of files) await writeFile(machine, file);
  if (furnishing) await furnishDisk(machine, furnishing);
}

/** For root too, who runs `setup`, unless that gives it a key of its own. Each Debian image has its own host key. */
function writeSshSettings(machine: Machine, key: SshKey, layers: FileLabSpec['layers']): void {
  const images = new Set(Object.values(layers).flatMap((each) => each.slice(-1)));
  const known = [...images].map(
    (image) => `* ${readFileSync(join(image, 'etc/ssh/ssh_host_ed25519_key.pub'), 'utf8')}`,
  );
  machine.write('etc/ssh/ssh_known_hosts', known.join(''));
  machine.write(`home/${user}/.ssh/id_ed25519`, key.secret, 0o600);
  machine.write(
    'etc/ssh/ssh_config.d/lab.conf',
    `Match localuser root !exec "ls /root/.ssh/id_* >/dev/null 2>&1"\n  User ${user}\n  IdentityFile /home/${user}/.ssh/id_ed25519\n`,
  );
}
