// `node …`: single nodes.
import { cluster, json, OpsCommand, type SetExitCode } from '../../cli/options.ts';
import { addAllowPeers } from './allow-peers/command.ts';
import { addNodeConfig, addNodeEdit } from './edit-command.ts';
import { addNodeLife, addNodeList } from './membership-command.ts';
import { addNodeProcedures } from './procedure-command.ts';
import { addNodeRestart } from './restart/command.ts';

const nodeVerbs = {
  start: 'start a node and wait until it serves',
  stop: 'stop a node gracefully with SIGTERM and wait until it exits',
  kill: 'kill a node immediately with SIGKILL',
  pause: 'freeze a node with SIGSTOP; it keeps its sockets, but does not answer',
  resume: 'resume a paused node with SIGCONT',
  boot: 'switch on a test machine that is off, and wait until it accepts logins',
} as const;

export function nodeCommands(exit: SetExitCode): OpsCommand {
  const group = new OpsCommand('node')
    .description('Manage single nodes: their processes, and their membership in the cluster.')
    .examples('node kill node-2', 'node start node-2', 'node drain node-3');
  for (const [verb, description] of Object.entries(nodeVerbs)) {
    group
      .command(verb)
      .description(description)
      .argument('<node>', 'such as node-2')
      .addOption(cluster())
      .addOption(json())
      .examples(`node ${verb} node-2`, `node ${verb} node-2 --cluster engram-2 --json`)
      .action(async (node, options) =>
        (await import('./process.ts')).nodeVerb(verb, node, options),
      );
  }
  addNodeList(group, exit);
  addNodeLife(group, exit);
  addNodeProcedures(group);
  addNodeRestart(group);
  group
    .command('reload')
    .description(
      "Make systemd on a node's host read its units again. Restarts nothing. Exit code 1 if that would also apply pending edits of other units.",
    )
    .argument('<node>', 'such as node-2')
    .option('--dry-run', 'only say whether systemd can be reloaded now')
    .option('--json', 'print JSON')
    .examples('node reload node-2 --dry-run', 'node reload node-2')
    .action(async (node, options) => (await import('./reload.ts')).reloadNode(node, options));
  addNodeConfig(group);
  addNodeEdit(group);
  addAllowPeers(group);
  group
    .command('disk')
    .description('Show what fills the volume of a node, and whose it is. Only reads.')
    .argument('<node>', 'such as node-2')
    .option('--spare <folder>', 'a mounted share; lists the node’s own files that could go there')
    .clusterOptions()
    .examples('node disk node-2 --spare /mnt/backups')
    .action(async (node, options) => (await import('./disk/action.ts')).showDisk(node, options));
  return group;
}
