// The command tree, with one file per group in `grammar/`. Actions are loaded on demand, because most runbook steps
// call one small command.
import { Command } from 'commander';
import packageFile from '../package.json' with { type: 'json' };
import {
  conflictCommands,
  convergenceCommands,
  divergenceCommands,
  gossipCommands,
} from './grammar/agreement.ts';
import { alertCommands } from './grammar/alert.ts';
import { apiCommand } from './grammar/api.ts';
import { backupCommands } from './grammar/backup.ts';
import { capacityCommands } from './grammar/capacity.ts';
import { clusterCommands } from './grammar/cluster.ts';
import { configCommands } from './grammar/config.ts';
import { conformanceCommand } from './grammar/conformance.ts';
import { consistencyCommands, diagnosticsCommand } from './grammar/diagnostics.ts';
import { doctorCommand } from './grammar/doctor.ts';
import { faultCommands } from './grammar/fault.ts';
import { healthCommand } from './grammar/health.ts';
import { historyCommands } from './grammar/history.ts';
import { loadCommands } from './grammar/load.ts';
import { nodeCommands } from './grammar/node.ts';
import { partitionCommands } from './grammar/partition.ts';
import { preflightCommand } from './grammar/preflight.ts';
import { balanceCommands, rebalanceCommands } from './grammar/rebalance.ts';
import { replicationCommands } from './grammar/replication.ts';
import { examples, type SetExitCode } from './grammar/shared.ts';
import { spacesCommands } from './grammar/spaces.ts';
import { swimCommands } from './grammar/swim.ts';
import { trafficCommand } from './grammar/traffic.ts';
import { upgradeCommands, versionCommands } from './grammar/upgrade.ts';
import { validateCommands } from './grammar/validate.ts';

/** By the first argument, in the order of the help. */
const groups: Readonly<Record<string, (exit: SetExitCode) => Command>> = {
  cluster: clusterCommands,
  node: nodeCommands,
  fault: faultCommands,
  spaces: spacesCommands,
  rebalance: rebalanceCommands,
  balance: balanceCommands,
  capacity: capacityCommands,
  replication: replicationCommands,
  backup: backupCommands,
  preflight: preflightCommand,
  health: healthCommand,
  doctor: doctorCommand,
  alert: alertCommands,
  api: apiCommand,
  config: configCommands,
  partition: partitionCommands,
  diagnostics: diagnosticsCommand,
  traffic: trafficCommand,
  consistency: consistencyCommands,
  swim: swimCommands,
  convergence: convergenceCommands,
  divergence: divergenceCommands,
  conflict: conflictCommands,
  gossip: gossipCommands,
  load: loadCommands,
  history: historyCommands,
  upgrade: upgradeCommands,
  validate: validateCommands,
  version: versionCommands,
  conformance: conformanceCommand,
};

/**
 * Builds the program. Actions report exit codes other than 0 through `exit`. If the first argument names a group, only
 * that group is built, which shortens the startup.
 */
export function createProgram(exit: SetExitCode, word = ''): Command {
  const program = new Command('engram-ops')
    .description(
      'Operate Engram clusters: any cluster whose nodes are listed in CLUSTER_NODES, or a test cluster on this machine.',
    )
    .version(packageFile.version, '--version', 'print the version')
    .configureHelp({ sortSubcommands: false })
    .enablePositionalOptions()
    .addHelpText(
      'after',
      examples([
        'health --nodes node-1',
        'doctor',
        'api GET /cluster/members',
        'cluster up --nodes 3',
        'node kill node-2',
        'cluster down',
      ]),
    );
  const wanted = Object.hasOwn(groups, word) ? [groups[word]] : Object.values(groups);
  for (const group of wanted) if (group !== undefined) program.addCommand(group(exit));
  for (const command of everyCommand(program)) {
    command.exitOverride().showHelpAfterError('hint: add --help to see the usage');
  }
  return program;
}

function* everyCommand(command: Command): Generator<Command> {
  yield command;
  for (const child of command.commands) yield* everyCommand(child);
}
