// `cluster …`: starts and ends test clusters.
import { Option } from 'commander';
import { cluster, json, OpsCommand, type SetExitCode } from '../../cli/options.ts';

export function clusterCommands(exit: SetExitCode): OpsCommand {
  const group = new OpsCommand('cluster')
    .enablePositionalOptions()
    .description('Start, inspect and stop test clusters, and run commands in them.')
    .examples('cluster up --nodes 3 --spaces 4', 'cluster exec --node node-1 -- pgrep engram');
  group.addCommand(upCommand()).addCommand(downCommand()).addCommand(statusCommand());
  group.addCommand(listCommand()).addCommand(execCommand(exit)).addCommand(prepareCommand(exit));
  return group;
}

function upCommand(): OpsCommand {
  const command = new OpsCommand('up')
    .description('Start a cluster and wait until every node sees all others alive.')
    .option(
      '--nodes <count>',
      'number of nodes, 1 to 100, or with --seed a range; default: 3, with --seed 3-5',
    )
    .option(
      '--names <names>',
      'host names of the nodes and then of the spare hosts, separated by commas; default: node-1, node-2, …',
    )
    .option(
      '--seed <number>',
      'choose at random what no other option sets: the number and names of nodes and spaces, and --data-volume',
    )
    .option(
      '--name <name>',
      'name of the cluster; default: the first free name of engram, engram-2, …',
    )
    .addOption(
      new Option(
        '--profile <profile>',
        'timings of failure detection: as documented, or faster for tests',
      )
        .choices(['default', 'fast'])
        .default('default'),
    )
    .addOption(
      new Option(
        '--hosts <kind>',
        'what the nodes run on: machines are full Debian systems with systemd and ssh, namespaces start in a second, loopback works everywhere, but its nodes can change your files',
      )
        .choices(['machines', 'namespaces', 'loopback', 'namespaces-or-loopback'])
        .default('namespaces')
        .env('ENGRAM_TEST_HOSTS'),
    );
  return withHostOptions(command)
    .addOption(livedInOption())
    .addOption(json())
    .examples(
      'cluster up --nodes 3',
      'cluster up --nodes 5 --profile fast --spaces 10 --json',
      'cluster up --names db-a,fra-kv01,mem3.prod.example',
      'cluster up --seed 7 --nodes 4-6',
      'cluster up --version 0.1.0',
      'cluster up --nodes 3 --spare 1',
      'cluster up --no-start --ttl 30m',
      'cluster up --hosts machines --keys --tls',
      'cluster up --monitoring',
    )
    .action(async (options) => (await import('./up.ts')).clusterUp(options));
}

function livedInOption(): Option {
  return new Option(
    '--lived-in [firewall]',
    'machines get a default-deny firewall, a neighboring service, and settings of their own; by default, the seed chooses a firewall for each',
  ).choices(['nftables', 'iptables', 'ufw', 'none']);
}

/** Options about what the hosts have, and what is around them. */
function withHostOptions(command: OpsCommand): OpsCommand {
  return command
    .option('--version <version>', 'release that the nodes run; default: the newest')
    .option('--no-start', 'only prepare hosts, without configuration, data or running nodes')
    .addOption(
      new Option(
        '--installed <what>',
        'with --no-start, what is installed on machines; nothing: plain Debian, operator: also ssh access for you',
      )
        .choices(['all', 'operator', 'nothing'])
        .default('all'),
    )
    .option('--keys', 'nodes require API keys and share a secret, as in production')
    .option('--tls', 'nodes use HTTPS, with certificates from their own certificate authority')
    .addOption(
      new Option(
        '--monitoring',
        'Prometheus and Alertmanager watch the nodes, with the shipped rules; see `engram-ops alert`',
      ).env('ENGRAM_TEST_MONITORING'),
    )
    .addOption(
      new Option(
        '--notifications <file>',
        'with --monitoring, append every notification to this file',
      ).env('ENGRAM_TEST_NOTIFICATIONS'),
    )
    .addOption(
      new Option('--samples <folder>', "with --monitoring, keep Prometheus' data here").env(
        'ENGRAM_TEST_SAMPLES',
      ),
    )
    .addOption(
      new Option(
        '--reuse-while <pid>',
        'while this process lives, `down` resets the machines and keeps them for two minutes, and `up` uses them again',
      ).env('ENGRAM_TEST_REUSE_WHILE'),
    )
    .option('--spare <count>', 'additional empty hosts, which you can add as nodes later', '0')
    .option(
      '--spaces <count>',
      'create this many spaces: space-0, space-1, …; with --seed a range, and random names; default: 0, with --seed 2-8',
    )
    .addOption(
      new Option(
        '--data-volume <answer>',
        'on machines, whether /var/lib/engram is a volume of its own, of 256 MiB; default: no, random with --seed',
      ).choices(['yes', 'no']),
    )
    .option('--ttl <duration>', 'stop the cluster automatically after this time', '2h');
}

function downCommand(): OpsCommand {
  return new OpsCommand('down')
    .description('Stop a cluster and remove everything that belongs to it.')
    .addOption(cluster())
    .option('--all', 'all clusters of this user, and idle machines')
    .addOption(json())
    .examples('cluster down', 'cluster down --cluster engram-2', 'cluster down --all')
    .action(async (options) => (await import('./down.ts')).clusterDown(options));
}

function statusCommand(): OpsCommand {
  return new OpsCommand('status')
    .description(
      'Show the nodes of a cluster: process, address, and which nodes each of them sees.',
    )
    .addOption(cluster())
    .addOption(json())
    .examples('cluster status', 'cluster status --json')
    .action(async (options) => (await import('./status.ts')).clusterStatus(options));
}

function listCommand(): OpsCommand {
  return new OpsCommand('list')
    .description('List the clusters of this user.')
    .addOption(json())
    .examples('cluster list', 'cluster list --json')
    .action(async (options) => (await import('./list.ts')).clusterList(options));
}

function prepareCommand(exit: SetExitCode): OpsCommand {
  return new OpsCommand('prepare')
    .description(
      'Build the Debian image for `--hosts machines` in advance. Otherwise, the first `cluster up` builds it. Exit code 1 if this system cannot run machines.',
    )
    .addOption(json())
    .examples('cluster prepare')
    .action(async (options) => exit(await (await import('./prepare.ts')).clusterPrepare(options)));
}

function execCommand(exit: SetExitCode): OpsCommand {
  return new OpsCommand('exec')
    .description("Run a command in the operator's environment of a cluster, or on a node's host.")
    .argument('<command...>', 'the command and its arguments')
    .addOption(cluster())
    .option('--node <node>', 'on the host of this node')
    .passThroughOptions()
    .examples(
      'cluster exec -- curl -s http://node-1:7432/health',
      'cluster exec --node node-2 -- pgrep engram',
      'cluster exec -- bash',
    )
    .action(async (args, options) =>
      exit(await (await import('./exec.ts')).clusterExec(args, options)),
    );
}
