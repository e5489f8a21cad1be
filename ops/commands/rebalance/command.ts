// `rebalance …` and `balance …`: distributes copies and primaries evenly.
import { OpsCommand, type SetExitCode } from '../../cli/options.ts';

const commands = () => import('./action.ts');

const within = ['--within <duration>', 'give up waiting after this time', '5m'] as const;

export function rebalanceCommands(exit: SetExitCode): OpsCommand {
  const group = new OpsCommand('rebalance')
    .description('Spread copies and primaries evenly over the nodes, and follow the progress.')
    .examples('rebalance start --wait', 'rebalance status');
  group
    .command('start')
    .description(
      'Start a rebalance, or show the id of the one that is running. A balanced cluster is not changed.',
    )
    .option('--wait', 'wait until it has ended')
    .option(...within)
    .clusterOptions()
    .examples('rebalance start', 'rebalance start --wait --within 10m')
    .action(async (options) => exit(await (await commands()).rebalanceStart(options)));
  group
    .command('status')
    .description('Show the newest rebalance, or the one given with --id, and each of its moves.')
    .option('--id <id>', 'id of the rebalance; the cluster remembers the newest 16')
    .clusterOptions()
    .examples('rebalance status', 'rebalance status --id "$ID" --json')
    .action(async (options) => exit(await (await commands()).rebalanceStatus(options)));
  group
    .command('wait')
    .description(
      'Wait until the newest rebalance has ended, or the one given with --id or --after. Exit code 1 if a move failed.',
    )
    .option('--id <id>', 'id of the rebalance, from `rebalance start --json`')
    .option(
      '--after <id>',
      'wait for a rebalance that is newer than this one; `none`: for the very first one',
    )
    .option(...within)
    .clusterOptions()
    .examples('rebalance wait --id "$ID"', 'rebalance wait --after "$BEFORE" --within 10m')
    .action(async (options) => exit(await (await commands()).rebalanceWait(options)));
  group
    .command('retry')
    .description('Retry the failed moves of the newest rebalance.')
    .clusterOptions()
    .examples('rebalance retry', 'rebalance retry --json')
    .action(async (options) => exit(await (await commands()).rebalanceRetry(options)));
  return group;
}

export function balanceCommands(exit: SetExitCode): OpsCommand {
  const group = new OpsCommand('balance')
    .description('Check how evenly copies and primaries are spread over the nodes.')
    .examples('balance check');
  group
    .command('check')
    .description('Show what each node holds. Exit code 1 if the imbalance is above the threshold.')
    .option(
      '--threshold <ratio>',
      'tolerated imbalance, 0 or more; default: the threshold of the cluster',
    )
    .clusterOptions()
    .examples('balance check', 'balance check --threshold 0.15 --json')
    .action(async (options) => exit(await (await commands()).balanceCheck(options)));
  return group;
}
