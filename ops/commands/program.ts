// The command tree, with one folder for each group. Actions are loaded on demand, because most runbook steps
// call one small command.
import type { Command } from 'commander';
import packageFile from '../../package.json' with { type: 'json' };
import { OpsCommand, type SetExitCode } from '../cli/options.ts';
import {
  conflictCommands,
  convergenceCommands,
  divergenceCommands,
  gossipCommands,
} from './agreement/command.ts';
import { alertCommands } from './alert/command.ts';
import { apiCommand } from './api/command.ts';
import { backupCommands } from './backup/command.ts';
import { capacityCommands } from './capacity/command.ts';
import { certificateCommands } from './certificate/command.ts';
import { changesCommands } from './changes/command.ts';
import { clusterCommands } from './cluster/command.ts';
import { configCommands } from './config/command.ts';
import { conformanceCommand } from './conformance/command.ts';
import { deployCommand } from './deploy/command.ts';
import { consistencyCommands, diagnosticsCommand } from './diagnostics/command.ts';
import { doctorCommand } from './doctor/command.ts';
import { faultCommands } from './fault/command.ts';
import { healthCommand } from './health/command.ts';
import { historyCommands } from './history/command.ts';
import { keyCommands } from './key/command.ts';
import { loadCommands } from './load/command.ts';
import { maintenanceCommands } from './maintenance/command.ts';
import { nodeCommands } from './node/command.ts';
import { partitionCommands } from './partition/command.ts';
import { preflightCommand } from './preflight/command.ts';
import { balanceCommands, rebalanceCommands } from './rebalance/command.ts';
import { replicationCommands } from './replication/command.ts';
import { secretCommands } from './secret/command.ts';
import { spacesCommands } from './spaces/command.ts';
import { sshCommand } from './ssh/command.ts';
import { swimCommands } from './swim/command.ts';
import { trafficCommand } from './traffic/command.ts';
import { upgradeCommands, versionCommands } from './upgrade/command.ts';
import { validateCommands } from './validate/command.ts';

type Commands = Readonly<Record<string, (exit: SetExitCode) => OpsCommand>>;

/** The commands by their first word, below the headings that they have in the help. */
const tasks: Readonly<Record<string, Commands>> = {
  'Find out what is wrong:': {
    doctor: doctorCommand,
    health: healthCommand,
    alert: alertCommands,
    changes: changesCommands,
    traffic: trafficCommand,
    diagnostics: diagnosticsCommand,
    swim: swimCommands,
  },
  'Work on nodes and their hosts:': {
    node: nodeCommands,
    maintenance: maintenanceCommands,
    preflight: preflightCommand,
    ssh: sshCommand,
    api: apiCommand,
    config: configCommands,
  },
  'Deploy and upgrade:': {
    deploy: deployCommand,
    upgrade: upgradeCommands,
    version: versionCommands,
    capacity: capacityCommands,
  },
  'Manage spaces, their copies and backups:': {
    spaces: spacesCommands,
    replication: replicationCommands,
    balance: balanceCommands,
    rebalance: rebalanceCommands,
    backup: backupCommands,
  },
  'Recover from a partition:': {
    partition: partitionCommands,
    convergence: convergenceCommands,
    consistency: consistencyCommands,
    divergence: divergenceCommands,
    conflict: conflictCommands,
    gossip: gossipCommands,
  },
  'Manage keys and certificates:': {
    key: keyCommands,
    certificate: certificateCommands,
    secret: secretCommands,
  },
  'Validate a cluster:': {
    validate: validateCommands,
    load: loadCommands,
    history: historyCommands,
    conformance: conformanceCommand,
  },
  'Use a test cluster:': {
    cluster: clusterCommands,
    fault: faultCommands,
  },
};

/**
 * Builds the program. Actions report exit codes other than 0 through `exit`. If the first argument names a group, only
 * that group is built, which shortens the startup.
 */
export function createProgram(exit: SetExitCode, word = ''): OpsCommand {
  const program = new OpsCommand('engram-ops')
    .description(
      'Operate Engram clusters: any cluster whose nodes are listed in CLUSTER_NODES, or a test cluster on this machine.',
    )
    .version(packageFile.version, '--version', 'print the version')
    .configureHelp({ sortSubcommands: false, subcommandDescription: summarize })
    .commandsGroup('Get help:')
    .helpCommand('help [command]', 'Show what a command does, with its options and examples.')
    .enablePositionalOptions()
    .examples(
      'health --nodes node-1',
      'doctor',
      'api GET /cluster/members',
      'cluster up --nodes 3',
      'node kill node-2',
      'cluster down',
    );
  const isKnown = Object.values(tasks).some((commands) => Object.hasOwn(commands, word));
  for (const [heading, commands] of Object.entries(tasks)) {
    program.commandsGroup(heading);
    for (const [name, create] of Object.entries(commands))
      if (!isKnown || name === word) program.addCommand(create(exit));
  }
  for (const command of everyCommand(program)) {
    command.exitOverride().showHelpAfterError('hint: add --help to see the usage');
  }
  return program;
}

/** Returns the first sentence of a command's description. Its own help has the rest. */
function summarize(command: Command): string {
  return command.description().replace(/\. [A-Z].*/s, '.');
}

function* everyCommand(command: Command): Generator<Command> {
  yield command;
  for (const child of command.commands) yield* everyCommand(child);
}
