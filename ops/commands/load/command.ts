// `load …`: runs a load against a cluster and records it.
import { Option } from 'commander';
import { OpsCommand, type SetExitCode } from '../../cli/options.ts';
import { workloadCommands } from './workload-command.ts';

export function loadCommands(exit: SetExitCode): OpsCommand {
  const group = new OpsCommand('load')
    .description('Generate load on a cluster and record the outcome of every operation.')
    .examples('load write --space notes --rate 100 --for 20s --history writes.jsonl');
  group
    .command('write')
    .description(
      'Store memories at a fixed rate, without waiting for responses, and record each outcome.',
    )
    .requiredOption('--space <space>', 'the space to write to')
    .requiredOption('--history <file>', 'append one JSON line per operation to this file')
    .option('--rate <number>', 'operations per second', '50')
    .option('--for <duration>', 'stop after this time')
    .option('--until-stopped', 'continue until SIGTERM or SIGINT')
    .option('--node <node>', 'write to this node first; default: all nodes in turn')
    .addOption(
      new Option(
        '--read-back [rate]',
        'also read acknowledged memories from the copies on other nodes and record the results; reads per second, default: 50',
      ).preset('50'),
    )
    .option(
      '--deadline <duration>',
      'time after which an operation without a response counts as unknown',
      '5s',
    )
    .clusterOptions()
    .examples(
      'load write --space notes --rate 100 --for 20s --history writes.jsonl',
      'load write --space notes --until-stopped --history writes.jsonl &',
      'load write --space notes --for 30s --read-back 200 --history writes.jsonl && engram-ops history verify writes.jsonl',
    )
    .action(async (options) => exit(await (await import('./write.ts')).loadWrite(options)));
  for (const command of workloadCommands(exit)) group.addCommand(command);
  return group;
}
