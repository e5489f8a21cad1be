// The `load` commands that share a workload: `fill`, `run` and `ramp`, and those for several generators.
import { Option } from 'commander';
import { givenOptions, json, OpsCommand, type SetExitCode } from '../../cli/options.ts';
import { loadDefaults as usual } from '../../load/defaults.ts';

const actions = () => import('./run.ts');

export function workloadCommands(exit: SetExitCode): readonly OpsCommand[] {
  const fill = withData(new OpsCommand('fill'))
    .description('Create the spaces of a workload and store its memories: the load phase of YCSB.')
    .examples('load fill --keys 100000', 'load fill --workload workloada')
    .action(async (options, command) =>
      exit(await (await actions()).loadFill(options, givenOptions(command))),
    );
  const merge = withLimits(new OpsCommand('merge'))
    .description(
      'Add up the results of all generators of `load run --shard`, and check the limits. With a limit, an inconclusive run ends with exit code 3.',
    )
    .argument('<files...>', 'output of the generators; - is standard input')
    .addOption(json())
    .examples('load merge shard-*.json --max-p99 100ms')
    .action(async (files, options) => exit((await actions()).loadMerge(files, options)));
  const agent = new OpsCommand('agent')
    .description('Act as one generator. The option --agents starts this command over ssh.')
    .examples('load agent')
    .action(async () => (await import('../../load/agents.ts')).serveAsAgent());
  const onCluster = [fill, runCommand(exit), rampCommand(exit)];
  for (const command of onCluster) command.clusterOptions();
  return [...onCluster, merge, agent];
}

function runCommand(exit: SetExitCode): OpsCommand {
  const run = new OpsCommand('run')
    .description(
      'Read and write at a fixed rate, without waiting for responses. Show the latencies from the time each operation was due, and which programs used the CPUs. With a limit, an inconclusive run ends with exit code 3.',
    )
    .option('--rate <number>', 'operations per second', usual.rate)
    .option('--for <duration>', 'how long to measure', usual.for);
  const limits = withLimits(new OpsCommand()).options.map((option) => option.attributeName());
  withTraffic(run)
    .addOption(
      new Option(
        '--shard <index/count>',
        'generate one share of the rate, counted from 0, and print the result for `load merge`',
      ).conflicts(['agents', ...limits]),
    )
    .addOption(
      new Option(
        '--history <file>',
        'give every write a unique id, and append its outcome to this file',
      ).conflicts('agents'),
    )
    .option(
      '--window <duration>',
      'also report figures for each interval of this length',
      usual.window,
    );
  return withLimits(run)
    .examples(
      'load run --rate 100000 --linger 20ms --for 10s',
      'load run --rate 2000 --batch 1 --connections 32 --route any',
      'load run --rate 500 --for 1h --window 1m --max-p99-reads 50ms --max-errors 0.001 --max-lag 2s',
      'load run --rate 5000 --for 20s --history run.jsonl && engram-ops history verify run.jsonl',
      'load run --workload workloada --rate 50000 --for 5m --agents load-1,load-2',
    )
    .action(async (options, command) =>
      exit(await (await actions()).loadRun(options, givenOptions(command))),
    );
}

function rampCommand(exit: SetExitCode): OpsCommand {
  const ramp = new OpsCommand('ramp')
    .description(
      'Find the highest rate that the cluster keeps up with, and what is saturated above it. This overloads the cluster. Exit code 1 if the first rate is too high, 3 if the result is inconclusive.',
    )
    .option('--from <rate>', 'operations per second at first', '1000')
    .option('--to <rate>', 'the highest rate to try', '1000000')
    .option('--step <duration>', 'how long to measure each rate', '10s')
    .option('--max-p99 <duration>', 'the cluster keeps up while p99 is at most this', '100ms');
  return withTraffic(ramp)
    .examples('load ramp --from 20000 --linger 20ms', 'load ramp --batch 1 --connections 32')
    .action(async (options, command) =>
      exit(await (await import('./ramp.ts')).loadRamp(options, givenOptions(command))),
    );
}

function withData(command: OpsCommand): OpsCommand {
  return command
    .option('--workload <file>', 'a workload file of YCSB; other options take precedence over it')
    .option('--keys <count>', 'memories to read and overwrite, stored before the run', usual.keys)
    .option(
      '--spaces <count>',
      'spread the load over this many spaces: load-0, load-1, …',
      usual.spaces,
    )
    .option(
      '--value-bytes <count>',
      'length of the text in each write, in characters',
      usual.valueBytes,
    );
}

function withTraffic(command: OpsCommand): OpsCommand {
  return withData(command)
    .option('--no-fill', 'the memories are already stored, by `load fill`')
    .option('--warm-up <duration>', 'how long to run before the measurement', usual.warmUp)
    .option('--reads <share>', 'share of reads, 0 to 1', usual.reads)
    .option(
      '--inserts <share>',
      'share of new memories, 0 to 1; the rest are updates',
      usual.inserts,
    )
    .option(
      '--distribution <name>',
      'popularity of keys: uniform, zipfian or latest',
      usual.distribution,
    )
    .option('--skew <number>', 'Zipfian constant: 0 is uniform, 0.99 favors a few keys', usual.skew)
    .option(
      '--batch <count>',
      'maximum number of operations in a request; 1 uses the endpoints for single memories',
      usual.batch,
    )
    .option(
      '--linger <duration>',
      'collect operations for this long before each request; default: send them when they are due',
    )
    .option('--connections <count>', 'connections to each node', usual.connections)
    .addOption(
      new Option('--route <where>', "to each space's primary, or to any node in turn")
        .choices(['primary', 'any'])
        .default(usual.route),
    )
    .option('--seed <number>', 'random seed; the same seed repeats the same operations')
    .option(
      '--agents <hosts>',
      'generate the load on these hosts, over ssh; they get your API key',
    );
}

function withLimits(command: OpsCommand): OpsCommand {
  return command
    .option('--max-p50 <duration>', 'exit code 1 if 50 % of all operations took longer')
    .option('--max-p90 <duration>', 'exit code 1 if 10 % of all operations took longer')
    .option('--max-p99 <duration>', 'exit code 1 if 1 % of all operations took longer')
    .option('--max-p999 <duration>', 'exit code 1 if 0.1 % of all operations took longer')
    .option('--min-achieved <share>', 'exit code 1 if less of the rate was acknowledged, 0 to 1')
    .option('--max-p99-reads <duration>', 'exit code 1 if p99 of reads was higher in any window')
    .option('--max-p99-writes <duration>', 'exit code 1 if p99 of writes was higher in any window')
    .option('--max-errors <share>', 'exit code 1 if more operations failed in any window, 0 to 1')
    .option('--max-lag <duration>', 'exit code 1 if the lag of a replica was higher');
}
