// `traffic`: what each node serves right now.
import { OpsCommand, type SetExitCode } from '../../cli/options.ts';

export function trafficCommand(exit: SetExitCode): OpsCommand {
  return new OpsCommand('traffic')
    .description(
      'Measure the operations, errors and latency of each node for a moment, compare nodes and clients, and name what stands out. Changes nothing. Exit code 1 if something does.',
    )
    .option('--for <duration>', 'how long to measure; default: 5s, and 15s if in doubt')
    .clusterOptions()
    .examples('traffic', 'traffic --for 1m --json')
    .action(async (options) => exit(await (await import('./action.ts')).traffic(options)));
}
