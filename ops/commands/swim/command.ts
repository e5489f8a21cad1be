// `swim …`: the SWIM protocol between nodes.
import { OpsCommand, type SetExitCode } from '../../cli/options.ts';

export function swimCommands(exit: SetExitCode): OpsCommand {
  const group = new OpsCommand('swim')
    .description('Check whether nodes reach each other over SWIM, which uses UDP.')
    .examples('swim ping node-1', 'swim ping node-1 --from node-3');
  group
    .command('ping')
    .description('Send a SWIM ping to a node, and wait for its ack. Exit code 1 if no ack arrives.')
    .argument('<node>', 'such as node-1')
    .option('--from <node>', 'node from whose host to send the ping; default: any other node')
    .option('--timeout <duration>', 'how long to wait for an ack', '2s')
    .clusterOptions()
    .examples('swim ping node-1', 'swim ping node-1 --from node-3 --timeout 5s --json')
    .action(async (node, options) =>
      exit(await (await import('./action.ts')).swimPing(node, options)),
    );
  return group;
}
