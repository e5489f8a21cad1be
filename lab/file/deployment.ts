// A team's own deployment on the operator's host: its folder, and an Ansible inventory of the lab.
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import * as shlex from 'shlex';
import { stringify } from 'yaml';
import { isFolder, readFolder } from './local-files.ts';
import { deployFolder, type Groups, type PlannedFile, type PlannedHost, user } from './plan.ts';
import type { LabFile } from './schema.ts';
import type { YamlFile } from './yaml-file.ts';

type Deploy = NonNullable<LabFile['deploy']>;

/** Debian's cloud images have them, and Ansible's modules need them. */
export const deployPackages = ['python3', 'python3-apt'];

export function planDeployment(
  source: YamlFile,
  deploy: Deploy,
  groups: Groups,
  hosts: readonly PlannedHost[],
): readonly PlannedFile[] {
  const folder = readFolder(source, ['deploy', 'folder'], deploy.folder, ['node_modules', '.venv']);
  const path = join(deployFolder, findInventoryFolder(source, deploy), 'runbook-lab.yml');
  return [
    { path: deployFolder, owner: user, ...folder },
    { path, text: writeInventory(addGroups(source, deploy, groups), hosts) },
    // The variable takes precedence over ansible.cfg.
    {
      path: '/etc/profile.d/inventory.sh',
      text: `export ANSIBLE_INVENTORY=${shlex.quote(path)}\n`,
    },
  ];
}

/** Ansible reads `group_vars` and `host_vars` beside the inventory, so the lab's goes where the team's is. */
function findInventoryFolder(source: YamlFile, deploy: Deploy): string {
  const top = resolve(source.beside(deploy.folder));
  const named = resolve(top, deploy.inventory ?? readConfiguredInventory(top) ?? '.');
  const folder = relative(top, isFolder(named) ? named : dirname(named));
  const isInside = folder.split('/')[0] !== '..';
  if (deploy.inventory === undefined || (isInside && existsSync(named)))
    return isInside ? folder : '';
  throw source.mistake(
    ['deploy', 'inventory'],
    `Unexpected \`${deploy.inventory}\`, expected a file or folder in \`${deploy.folder}\``,
  );
}

function readConfiguredInventory(folder: string): string | undefined {
  const path = join(folder, 'ansible.cfg');
  if (!existsSync(path)) return undefined;
  return /^[ \t]*inventory[ \t]*[=:][ \t"']*([^,;"'\r\n]+)/im
    .exec(readFileSync(path, 'utf8'))?.[1]
    ?.trim();
}

function addGroups(source: YamlFile, deploy: Deploy, groups: Groups): Groups {
  const all = new Map(groups);
  for (const [name, members] of Object.entries(deploy.groups)) {
    const hosts = members.flatMap((member, index) => {
      const found = groups.get(member);
      if (found) return found;
      throw source.mistake(
        ['deploy', 'groups', name, index],
        `Unexpected group \`${member}\`, expected one of ${[...groups.keys()].join(', ')}`,
      );
    });
    all.set(name, hosts);
  }
  return all;
}

/** How to connect is set for each host, which takes precedence over the team's `group_vars`. */
function writeInventory(groups: Groups, hosts: readonly PlannedHost[]): string {
  const describeHost = (name: string) => ({
    ansible_host: hosts.find((host) => host.name === name)?.address,
    ansible_port: 22,
    ansible_user: user,
    ansible_ssh_private_key_file: `/home/${user}/.ssh/id_ed25519`,
    ansible_ssh_common_args: '',
  });
  const entries = [...groups].map(([group, names]) => [
    group,
    { hosts: Object.fromEntries(names.map((name) => [name, describeHost(name)])) },
  ]);
  // Ansible would read a host named `no` as false.
  return stringify(Object.fromEntries(entries), { version: '1.1' });
}
